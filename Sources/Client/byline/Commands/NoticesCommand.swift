internal import ArgumentParser
internal import BylineClient

struct NoticesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "notices",
        abstract: "List unseen notices, such as lost locks and answers.",
        discussion: """
            Lists the articles that you lost, to whom and why, the answers to `byline ask`, and \
            changes to your membership, such as a promotion or a removal. A notice stays, even \
            across restarts, until you mark it as seen: run this command, press Enter in `byline \
            watch`, or press OK on the board. Scripts should pass --keep.

            It also lists the articles that have come to you while none of your programs was \
            waiting for them, and the requests that you missed. Those notices end with the lock, \
            or when the daemon restarts.

            Alerts about your files are listed too. An alert about possible loss, such as an \
            overwritten save, stays across restarts until you have seen it or its versions expire. \
            Byline keeps up to 100 such alerts. If an alert that you have seen still applies, such \
            as an open conflict, `byline` without a command keeps showing it.

            EXAMPLES
              byline notices
              byline notices --keep --json
            """)

    @Flag(name: .long, help: "Don't mark the notices as seen.")
    var keep = false

    @Flag(
        name: .long, help: "Also dismiss the warning that colleagues may have moved, for 90 days.")
    var dismissMove = false

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.home.ask { client in
            if dismissMove { try await client.dismissMove() }
            let folders = try? await client.folders()
            let alerts = (folders?.unseenAlerts ?? []).latestOfEach
            let notices = try await client.notices() + alerts
            Output.keepWhole(notices.compactMap(\.article))
            let remedy = "no notice was marked as seen"
            if daemon.json {
                try Output.json(notices, orElse: remedy)
            } else if notices.isEmpty {
                try Output.lines(["You have seen all your notices."])
            } else {
                let now = Clock.now()
                let rows = notices.flatMap { notice in
                    let time = Cell(notice.at?.minute(now: now) ?? "-", .faint)
                    return [[time, .paragraph(notice.localText.asSentence)]]
                        + notice.nextSteps.lines.map { [Cell(""), Cell($0)] }
                }
                try Output.table(["WHEN", "WHAT HAPPENED"], rows, orElse: remedy)
            }
            let ids = notices.compactMap(\.notice)
            guard !keep, !notices.isEmpty else { return }
            try await client.see(ids, alertsThrough: folders?.lastAlert)
        }
    }
}
