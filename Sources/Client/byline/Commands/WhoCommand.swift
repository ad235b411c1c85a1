internal import ArgumentParser
internal import BylineClient

struct WhoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "who",
        abstract: "Show who is online and what they are editing.",
        discussion: """
            Each person has one row. `active` means that the person has worked on their machine in \
            the last two minutes, and `idle` shows for how long they have not. `away` shows their \
            note; see `byline away`. `online` means that their activity is unknown. While your own \
            machine is offline, you see only when each colleague was last seen, because they may \
            still be working.

            ARTICLES lists what each person holds, and what they are only reading. --desk lists \
            only those who hold an article of that desk. --verbose shows a row for each machine.

            --links shows instead how each member hears each other member: by multicast, over TCP, \
            relayed by others, or not at all. If it shows a fault, `byline doctor` finds the cause.

            EXAMPLES
              byline who
              byline who Grace
              byline who --desk sports
              byline who --links
              byline who --json
            """)

    @Argument(help: "Show only this editor's machines.", completion: .colleagues)
    var editor: String?

    @OptionGroup var desk: DeskOption

    @Flag(name: .long, help: "Show who hears whom, and by which path.")
    var links = false

    @OptionGroup var detail: VerboseOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !links || editor == nil else {
            throw ValidationError("--links shows all members; omit the name")
        }
        guard !links || desk.desk == nil else {
            throw ValidationError("--links and --desk cannot be combined; use one of them")
        }
    }

    func run() async throws {
        guard !links else { return try await showLinks() }
        let desk = try desk.normalized
        let (members, status) = try await daemon.home.askWithStatus {
            try await presence(desk: desk, $0)
        }
        try Listing(status: status, isJSON: daemon.json, isVerbose: detail.verbose, desk: desk)
            .print(members)
    }

    private func presence(desk: String?, _ client: DaemonClient) async throws -> [Presence] {
        do {
            return try await client.presence(desk: desk, editor: editor)
        } catch {
            // Swift 6.3 crashes on a `catch` with this pattern.
            guard case .api(_, let body) = error, body.error == .noEditor else { throw error }
            throw Failure(.usage, "\(body.message); \(UsageHints.why(editor))")
        }
    }

    private func showLinks() async throws {
        let (members, status) = try await daemon.home.askWithStatus { try await $0.links() }
        status?.caveat?.print()
        if daemon.json { return try Output.json(members) }
        guard members.count > 1 else {
            return try Output.lines(["You are the only member. `byline invite` invites another."])
        }
        let map = LinkMap(members)
        let table = LinkMatrix(map: map, width: Terminal.size?.columns ?? LinkMatrix.usualWidth)
        try Output.write(table.lines.map { $0 + "\n" }.joined())
        try Output.lines([""] + LinkFindings(map: map).lines.map(\.text))
    }
}
