internal import ArgumentParser
internal import BylineClient

struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a member from the newsroom for good.",
        discussion: """
            For admins. The others cut the member's links within a second, free what it holds, and \
            change the newsroom's key. Members who are away learn of it when they come back. \
            Everybody is told, with your reason; so is the editor who was removed.

            A removed machine never comes back with its old key. Its editor can join anew, with a \
            new code from `byline invite`. You cannot remove an admin of longer standing than you.

            Under the policy `quorum`, a majority of the current voters must agree, and the \
            removed member does not count. If too few are here, new claims block until enough are \
            back. The confirmation prompt warns of this.

            EXAMPLES
              byline remove Grace --reason "the laptop was stolen"
              byline remove host-2 --yes
            """)

    @OptionGroup var target: MemberArgument

    @Option(name: .long, help: "The reason, for everybody.")
    var reason: String?

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.change(.remove, consent) {
            $0.member = target.member
            $0.reason = reason
        }
    }
}
