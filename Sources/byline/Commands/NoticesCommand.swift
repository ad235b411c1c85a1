internal import ArgumentParser
internal import BylineClient

struct NoticesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "notices",
        abstract: "See what you lost, and what you were answered.",
        discussion: """
            Lists the articles that you lost, to whom and why, the answers to `byline ask`, and \
            what admins made of you: an admin, or a member no more. A notice stays \
            until you have seen it: run this command, press Enter in `byline watch`, or press \
            Seen on the board. Scripts should pass --keep. A notice outlasts restarts.

            EXAMPLES
              byline notices
              byline notices --keep --json
            """)

    @Flag(name: .long, help: "Show them again next time.")
    var keep = false

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.home.ask { client in
            let notices = try await client.notices()
            let remedy = "no notice counts as seen"
            if daemon.json {
                try Output.json(notices, orElse: remedy)
            } else if notices.isEmpty {
                try Output.lines(["You have seen all your notices."])
            } else {
                let now = Clock.now()
                let rows = notices.map { notice in
                    [
                        Cell(notice.at.map { Clock.since($0, now: now) } ?? "-", .faint),
                        Cell(Hints.text(notice)),
                    ]
                }
                try Output.table(["WHEN", "WHAT HAPPENED"], rows, orElse: remedy)
            }
            guard !keep, !notices.isEmpty else { return }
            try await client.see(notices.compactMap(\.notice))
        }
    }
}
