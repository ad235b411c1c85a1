internal import ArgumentParser
internal import BylineClient

struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a member from the newsroom permanently.",
        discussion: """
            For admins only. Within a second, the other members disconnect from the member, \
            release its locks and change the newsroom key. Offline members learn of the removal \
            when they reconnect. The removed member gets a notice with your reason. The other \
            members get no notice, but `byline members --former` shows them the reason, which is \
            kept permanently.

            A removed key can never rejoin. Its editor can join again with a new code from `byline \
            invite`. You cannot remove an admin who is more senior than you.

            Under the policy `quorum`, a majority of the current voters must agree, and the \
            removed member does not count. If too few voters are connected, new claims block until \
            enough are back. The confirmation prompt warns of this.

            EXAMPLES
              byline remove Grace --reason "the laptop was stolen"
              byline remove host-2 --yes
            """)

    @OptionGroup var target: MemberArgument

    @Option(name: .long, help: "The reason, which stays on every member's machine permanently.")
    var reason: String?

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.change(.remove, consent) { isConfirmed, key in
            RemoveRequest(member: key ?? target.member, reason: reason, confirmed: isConfirmed)
        }
    }
}
