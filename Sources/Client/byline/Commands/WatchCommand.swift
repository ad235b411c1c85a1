internal import ArgumentParser
internal import BylineClient
internal import UnixSignals

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Show a live view of the newsroom.",
        discussion: """
            On a terminal, shows your colleagues, the locks and the latest events, until \
            you press Ctrl-C. With --plain, or if the output is a file or a pipe, prints one line \
            for each claim, release, take-over, lost lock, arrival, departure and emitted action. \
            --json prints one object per line, starting with a snapshot. --desk limits the locks \
            to one desk, but still shows every lock that you lose.

            The output starts with your unseen lost locks and answers, and the requests that you \
            have not answered. In the live view, a notice stays at the top until you press Enter. \
            Printing a notice never marks it as seen: run `byline notices` for that.

            If the daemon restarts, for example during an upgrade, the command reports the restart \
            and then the changes that it missed. It also reports when this machine may be missing \
            changes, for example because it is offline, and when that ends. With --json, those are \
            `refreshed` events.

            EXAMPLES
              byline watch
              byline watch --plain
              byline watch --desk sports
              byline watch --json | jq 'select(.event == "lost")'
            """)

    @Flag(name: .long, help: "Print one line per event, even on a terminal.")
    var plain = false

    @OptionGroup var desk: DeskOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let desk = try desk.normalized
        let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
        let leaves = OutputReader().closed
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { for await _ in signals { return } }
            // Exit successfully when the reader closes standard output.
            group.addTask { for await _ in leaves { return } }
            group.addTask { try await follow(desk: desk) }
            try await group.next()
            group.cancelAll()
        }
    }

    private func follow(desk: String?) async throws {
        try await daemon.home.ask { client in
            if Terminal.size != nil, !plain, !daemon.json {
                return try await LiveWatch(client: client, desk: desk).run()
            }
            var memory = WatchMemory()
            var caveats = CaveatChanges()
            var lines = EventLines()
            try await StreamFollower.follow {
                try await client.events(EventFilter(desk: desk))
            } each: { event -> Void? in
                for event in memory.news(event) + caveats.news(event) {
                    let line =
                        daemon.json
                        ? try Output.compact(event)
                        : lines.line(for: event).map {
                            Output.wrapping(
                                "\(Clock.now().second)  \($0)", at: Terminal.size?.columns)
                        }
                    guard let line else { continue }
                    guard try Output.writeStreamLine(line) else { return () }
                }
                return nil
            }
        }
    }
}
