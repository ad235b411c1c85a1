internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct RecoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Name an admin with the newsroom's recovery code.",
        discussion: """
            For the day on which no admin is left, or an admin's machine is in the wrong hands. \
            The code is the one that `byline init` printed when the newsroom was founded. Any \
            member's machine will do. The new admin is of longer standing than all others, and can \
            remove them.

            Under the policy `quorum`, it also lets the members who are left vote, once a majority \
            of those who voted is lost for good. Remove the lost machines first.

            The command asks for the code, or reads it from standard input. Text around the \
            code is ignored. The code stays valid.

            EXAMPLES
              byline recover                          make yourself an admin
              byline recover Grace                    make Grace one
              byline recover --yes < recovery-code
            """)

    @Argument(
        help: "The new admin: an editor's or a device's name, or the beginning of a member's key.")
    var member: String?

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let code = try Self.code()
        try await daemon.change(.recover, consent) {
            $0.member = member
            $0.code = code
        }
    }

    /// Reads the recovery code without echoing it, because it grants control of the newsroom.
    private static func code() throws(Failure) -> String {
        let typed =
            isatty(STDIN_FILENO) == 1
            ? PastedText.prompt("Recovery code: ", isHidden: true) : try PastedText.readAll()
        guard let typed, !typed.allSatisfy(\.isWhitespace) else {
            throw Failure(.usage, "no recovery code was given; type the one on the founder's paper")
        }
        // Control characters, as in a UTF-16 file, would take six bytes each in the request.
        let words = typed.unicodeScalars.prefix(CommandLimits.pastedCharacters)
            .split { $0.value <= 0x20 }
        return words.map { String($0) }.joined(separator: " ")
    }
}
