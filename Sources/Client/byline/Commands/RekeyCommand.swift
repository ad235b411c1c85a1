internal import ArgumentParser
internal import BylineClient

struct RekeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rekey",
        abstract: "Move a member to a new machine, or replace a stolen key.",
        discussion: """
            Use it when an editor gets a new laptop, or when an editor's key was stolen or copied.

            For admins only. The old key is revoked within a second, on every machine that has a \
            copy of it. The last word of the output is an invite code. Give it to the editor in \
            person: the machine that joins with it takes the member's place. It gets the member's \
            reserved articles, unless someone has claimed them since, and is linked to the \
            editor's other machines. The editor must claim other articles again.

            On the machine that will be used, the editor runs `byline join`.

            EXAMPLES
              byline rekey Grace --reason "a new laptop"
              byline rekey Grace --reason "the laptop was stolen"
            """)

    @OptionGroup var target: MemberArgument

    @Option(name: .long, help: "The reason, shown to all members.")
    var reason: String?

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.change(.rekey, consent) { isConfirmed, key in
            RekeyRequest(member: key ?? target.member, reason: reason, confirmed: isConfirmed)
        }
    }
}
