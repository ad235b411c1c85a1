internal import ArgumentParser
internal import BylineClient

struct UninviteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uninvite",
        abstract: "Revoke an invite.",
        discussion: """
            Members who have already joined with the invite stay. A machine that this one cannot \
            reach keeps accepting the code until it learns of the revocation. Anyone who joins \
            that way is then removed.

            EXAMPLES
              byline uninvite 3f9a12bc
            """)

    @Argument(help: "The invite's id from `byline invites`, or a prefix of it.")
    var invite: String

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let left = try await daemon.home.ask { try await $0.withdraw(invite: invite) }
        if !daemon.json { try Output.lines(["Revoked the invite."]) }
        try InvitesCommand.print(left, json: daemon.json)
    }
}
