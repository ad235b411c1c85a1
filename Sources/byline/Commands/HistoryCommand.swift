internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "See who had which article, when, and how that ended.",
        discussion: """
            Your daemon notes each change of a lock that it learns of, with the signed entry as \
            evidence, and keeps it for 90 days (`bylined --history-days`). It also asks the others \
            for the changes that it missed, once it meets them. FROM is the time on the holder's \
            clock. LEARNED, in the history of one article, is when your daemon learned of the \
            change, or the daemon that reported it.

            The newest come last. Times are in your time zone. --at takes 15:00, "yesterday \
            15:00", "2025-11-23 15:00" or an RFC 3339 time; --since takes a length such as 30m, \
            12h, 7d or 2w, or a time or day.

            With --csv, an apostrophe stands before what a spreadsheet would take for a formula.

            EXAMPLES
              byline history budget-2025
              byline history budget-2025 --at 'yesterday 15:00'
              byline history --editor Grace --since 7d
              byline history --desk sports --csv > sports.csv

            EXIT STATUS
              0   done, even if nothing matches
              1   no such editor or desk is known, or the daemon keeps no history
              5   no daemon answers
              64  wrong usage, for example an invalid time
            """)

    @Argument(help: "The article's id or path. Default: every article.", completion: .articles)
    var article: String?

    @Option(
        help: ArgumentHelp(
            "Only what this editor had: a name, or a member's key as --json gives it.",
            valueName: "editor"))
    var editor: String?

    @OptionGroup var desk: DeskOption

    @Option(help: ArgumentHelp("Only what was held at this time.", valueName: "time"))
    var at: String?

    @Option(
        help: ArgumentHelp(
            "Only what was held at some time since then.", valueName: "duration|time"))
    var since: String?

    @Flag(name: .long, help: "Print CSV (RFC 4180) for spreadsheets.")
    var csv = false

    @Flag(name: .long, help: "With --json, add the signed changes that tell of each tenure.")
    var evidence = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !evidence || daemon.json else {
            throw ValidationError("--evidence is bytes for programs; ask for --json with it")
        }
        guard !(csv && daemon.json) else {
            throw ValidationError("--csv and --json are two formats; ask for one of them")
        }
    }

    func run() async throws {
        let query = try query(now: Clock.now())
        let history = try await daemon.home.ask { try await $0.history(query) }
        if daemon.json { return try Output.json(history) }
        if csv {
            try Output.write(HistoryText.csv(history.tenures))
        } else if history.tenures.isEmpty {
            try Output.lines([nothing(query, begins: history.begins)])
        } else if query.at != nil {
            try Output.lines(history.tenures.map(\.text))
        } else {
            try HistoryText.printTable(history.tenures, ofOneArticle: query.article != nil)
        }
        guard history.isCut else { return }
        Output.error("byline: older ones were left out; name an article, or a shorter --since")
    }

    private func query(now: Timestamp) throws -> HistoryQuery {
        var query = HistoryQuery()
        query.evidence = evidence
        query.article = try article.map(ArticleName.resolved)
        guard editor?.allSatisfy(\.isWhitespace) != true else {
            throw Obstacle("the editor's name is empty; `byline members` lists them")
        }
        query.editor = editor
        query.desk = try desk.normalized
        query.at = try at.map { try time($0, now: now) }
        query.since = try since.map { try start($0, now: now) }
        return query
    }

    private func time(_ text: String, now: Timestamp) throws(Obstacle) -> Timestamp {
        guard let time = PointInTime.read(text, now: now) else {
            throw Obstacle("--at \"\(text)\" is no time; write it as \(PointInTime.forms)")
        }
        guard time <= now else {
            throw Obstacle("--at \"\(text)\" is yet to come; `byline locks` tells who has what now")
        }
        return time
    }

    private func start(_ text: String, now: Timestamp) throws(Obstacle) -> Timestamp {
        if let length = Length.duration(text), length > .zero {
            return Timestamp(milliseconds: now.milliseconds - length.components.seconds * 1_000)
        }
        let time = PointInTime.read(text, now: now) ?? PointInTime.day(text, now: now)
        guard let time else {
            throw Obstacle(
                "--since \"\(text)\" is neither a length up to ten years, such as 30m, 12h, 7d or "
                    + "2w, nor a time; correct it")
        }
        guard time <= now else {
            throw Obstacle("--since \"\(text)\" is yet to come; name a time before now")
        }
        return time
    }

    private func nothing(_ query: HistoryQuery, begins: Timestamp?) -> String {
        let article = query.article
        let what =
            query.at == nil
            ? "No lock\(article.map { " of \($0)" } ?? "") is in the history that was asked for"
            : "Nobody had \(article ?? "any article that was asked for") then"
        let journal =
            begins.map { "your daemon's journal begins on \($0.dayAndMinute)" }
            ?? "your daemon's journal is empty"
        return "\(what), as far as this machine knows; \(journal)."
    }
}
