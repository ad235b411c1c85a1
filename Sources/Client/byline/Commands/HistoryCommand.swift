internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "List who held which article, and when.",
        discussion: """
            Shows each period in which somebody held an article, and how it ended. Your daemon \
            records every lock change that it learns of, with the signed entry as evidence, and \
            keeps it for 90 days (`bylined --history-days`). It fetches missed changes from other \
            members when it connects to them. FROM and UNTIL are times on the holder's clock. \
            Today's times have no date. --verbose adds LEARNED, which is when your daemon, or the \
            daemon that reported the claim, learned of it.

            Entries are ordered by FROM, the newest last. If a holder's clock was wrong, that \
            holder's entry can therefore appear in the wrong place.

            Times are in your time zone. --at takes 15:00, \
            "yesterday 15:00", "2025-11-23 15:00" or an RFC 3339 time. --since and --until take \
            a time, a day, or a duration such as 30m, 12h, 7d, 2w or 1y. Both include that day.

            The table shows the newest 1,000 entries, and --csv and --json export all of them. \
            With --csv, values that a spreadsheet would treat as a formula are prefixed with an \
            apostrophe.

            EXAMPLES
              byline history budget-2025
              byline history budget-2025 --at 'yesterday 15:00'
              byline history --editor Grace --since 7d
              byline history --desk sports --csv > sports.csv

            EXIT STATUS
              0   success, even if nothing matches
              1   the editor or desk is unknown, or the daemon keeps no history
              5   the daemon is not responding
              64  usage error, such as an invalid time
            """)

    @Argument(help: "The article's id or path. Default: every article.", completion: .articles)
    var article: String?

    @Option(
        help: ArgumentHelp(
            "Show only this editor's locks: a name, or a member key as printed by --json.",
            valueName: "editor"))
    var editor: String?

    @OptionGroup var desk: DeskOption

    @Option(help: ArgumentHelp("Show only locks held at this time.", valueName: "time"))
    var at: String?

    @Option(
        help: ArgumentHelp(
            "Show only locks held at any point since this time.", valueName: "duration|time"))
    var since: String?

    @Option(
        help: ArgumentHelp(
            "Show only locks held at any point before this time.", valueName: "duration|time"))
    var until: String?

    @Flag(name: .long, help: "Print CSV (RFC 4180) for spreadsheets.")
    var csv = false

    @Flag(name: .long, help: "With --json, include the signed changes that prove each entry.")
    var evidence = false

    @Flag(name: .long, help: "Also show when each claim became known.")
    var verbose = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !evidence || daemon.json else {
            throw ValidationError("--evidence requires --json")
        }
        guard !(csv && daemon.json) else {
            throw ValidationError("--csv and --json cannot be combined; use one of them")
        }
    }

    func run() async throws {
        let query = try query(now: Clock.now())
        let (history, status) = try await daemon.home.askWithStatus { try await $0.history(query) }
        status?.caveat?.print()
        if history.tenures.isEmpty { await hints.print() }
        if history.isCut, csv || daemon.json {
            let export = try HistoryExport(isCSV: csv)
            return try await daemon.home.ask { try await export.write(query, through: $0) }
        }
        if daemon.json { return try Output.json(history) }
        if csv {
            let records = history.tenures.map(HistoryText.csvRecord)
            try Output.write(HistoryText.csvHeader + records.joined())
        } else if history.tenures.isEmpty {
            try Output.lines([emptyResultMessage(query, begins: history.begins)])
        } else if query.at != nil {
            try Output.lines(history.tenures.map(\.text))
        } else {
            try HistoryText.printTable(
                history.tenures, ofOneArticle: query.article != nil, isVerbose: verbose)
        }
        guard history.isCut else { return }
        Output.error(
            "byline: older entries were omitted; name an article, shorten --since, or use --csv")
    }

    private func query(now: Timestamp) throws -> HistoryQuery {
        var query = HistoryQuery()
        query.evidence = evidence
        query.article = try article.map(daemon.home.articleID)
        guard editor?.allSatisfy(\.isWhitespace) != true else {
            throw Obstacle("the editor's name is empty; `byline members` lists the editors")
        }
        query.editor = editor
        query.desk = try desk.normalized
        query.at = try at.map { try time($0, now: now) }
        query.since = try since.map { try limit("--since", $0, now: now) }
        query.until = try until.map {
            try PointInTime.end(ofDay: $0, now: now) ?? limit("--until", $0, now: now)
        }
        if let since, let start = query.since {
            guard start <= now else {
                throw Obstacle("--since \"\(since)\" is in the future; use a time in the past")
            }
            guard start <= query.until ?? start else {
                throw Obstacle("--until is earlier than --since; swap them")
            }
        }
        return query
    }

    private func time(_ text: String, now: Timestamp) throws(Obstacle) -> Timestamp {
        guard let time = PointInTime.read(text, now: now) else {
            throw Obstacle("--at \"\(text)\" is not a valid time; use \(PointInTime.forms)")
        }
        guard time <= now else {
            throw Obstacle("--at \"\(text)\" is in the future; `byline locks` shows current locks")
        }
        return time
    }

    private func limit(_ option: String, _ text: String, now: Timestamp) throws(Obstacle)
        -> Timestamp
    {
        if let length = DurationArgument.duration(text), length > .zero {
            return Timestamp(milliseconds: now.milliseconds - length.components.seconds * 1_000)
        }
        let time = PointInTime.read(text, now: now) ?? PointInTime.day(text, now: now)
        guard let time else {
            throw Obstacle(
                """
                \(option) \"\(text)\" is not valid; use a time, or a duration of up to ten years \
                such as 30m, 12h, 7d or 2w
                """)
        }

        return time
    }

    private func emptyResultMessage(_ query: HistoryQuery, begins: Timestamp?) -> String {
        let article = query.article
        let what =
            query.at == nil
            ? "No matching lock\(article.map { " of \($0)" } ?? "") is in the history"
            : "Nobody held \(article ?? "a matching article") at that time"
        let journal =
            begins.map { "Its history begins on \($0.dayAndMinute)" } ?? "Its history is empty"
        return "\(what), as far as this machine knows. \(journal)."
    }
}
