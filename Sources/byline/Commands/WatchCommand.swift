internal import ArgumentParser
internal import BylineClient
internal import UnixSignals

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Follow what happens in the newsroom.",
        discussion: """
            On a terminal you see who has what and who is here, as it changes, and what happened \
            last, until you press Ctrl-C. With --plain, and where a file or a program reads, each \
            claim, release, take-over and loss is a line, as is each member who comes or goes, and \
            what applications emit. --json prints one object a line, starting with a snapshot. \
            --desk limits locks to one desk, but shows all your losses.

            First come the losses and answers that you have not seen, and the colleagues who wait \
            for your answer. In the live view, a notice stays at the top until you press Enter. \
            Printing a notice never marks it as seen: run `byline notices` for that.

            When the daemon restarts, as for an upgrade, you are told so, and then what happened \
            meanwhile.

            EXAMPLES
              byline watch
              byline watch --plain
              byline watch --desk sports
              byline watch --json | jq 'select(.event == "lost")'
            """)

    @Flag(name: .long, help: "Print a line for each event, on a terminal, too.")
    var plain = false

    @OptionGroup var desk: DeskOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let desk = try desk.normalized
        let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
        let leaves = Reader().leaves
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
            try await Following.follow {
                try await client.events(EventFilter(desk: desk))
            } each: { event -> Void? in
                for event in memory.news(event) {
                    let line =
                        daemon.json
                        ? try Output.compact(event)
                        : "\(Clock.now().second)  \(Hints.text(event))"
                    guard try Output.goesOn(line) else { return () }
                }
                return nil
            }
        }
    }
}
