internal import BylineClient

/// Formats the history as a table or as CSV.
enum HistoryText {
    /// Prints a table, followed by any hand-over remarks.
    static func printTable(_ tenures: [PastTenure], ofOneArticle: Bool, isVerbose: Bool)
        throws(Failure)
    {
        let paths = ShortPaths(tenures.map(\.article))
        let editors = ShortPaths(tenures.map(\.holder.editor))
        let rows = tenures.map { tenure -> [Cell] in
            let cells: [Cell?] = [
                cell(tenure.since), Cell(until(tenure)),
                isVerbose ? cell(tenure.learned, .faint) : nil,
                ofOneArticle ? nil : .path(tenure.article, among: paths, .strong),
                .name(editor(tenure.holder), among: editors),
                .name(ending(tenure), tenure.end == nil ? .good : .plain),
            ]
            return cells.compactMap(\.self)
        }
        let header = [
            "FROM", "UNTIL", isVerbose ? "LEARNED" : nil, ofOneArticle ? nil : "ARTICLE", "EDITOR",
            "HOW IT ENDED",
        ]
        try Output.table(header.compactMap(\.self), rows)
        let machines = Set(tenures.map { [$0.holder.editor, $0.holder.device] })
        let words = Wording(
            terminalAbout: "", now: Clock.now(), members: machines.map { ($0[0], $0[1]) })
        let remarks = tenures.compactMap { tenure in
            tenure.end?.notableHandover.map {
                "\(tenure.article), \(until(tenure)): \(words.text(of: $0).asSentence)"
                    .withoutControls
            }
        }
        if !remarks.isEmpty { try Output.lines([""] + remarks) }
    }

    /// Omits today's date. A narrow table also omits the year of other days.
    private static func cell(_ time: Timestamp, _ style: Cell.Style = .plain) -> Cell {
        let whole = time.dayAndMinute
        if time.isSameDay(as: Clock.now()) {
            return Cell(String(whole.dropFirst("2025-11-23 ".count)), style)
        }
        return Cell(whole, style) { _, last in
            last >= .details ? String(whole.dropFirst("2025-".count)) : nil
        }
    }

    private static func until(_ tenure: PastTenure) -> String {
        guard let end = tenure.end else { return "now" }
        guard let at = end.at else { return "?" }
        let isSameDay = at.isSameDay(as: tenure.since)
        let text = at.dayAndMinute
        // Omit the year, or the whole date if the tenure started on the same day.
        return String(text.dropFirst(isSameDay ? "2025-11-23 ".count : "2025-".count))
    }

    private static func ending(_ tenure: PastTenure) -> String {
        tenure.end.map { end in
            let how = short(end.way, by: end.by.map(editor))
            // Prefer the next holder to the saved revision, which --json also includes.
            guard end.way == .released, let revision = end.revision else { return how }
            return "\(how), \(revision)"
        } ?? "-"
    }

    private static func editor(_ holder: Holder) -> String {
        holder.isSelf ? (holder.agent == nil ? "you" : "your agent") : holder.editor
    }

    private static func short(_ way: EndWord, by: String?) -> String {
        let by = by ?? "someone"
        return switch way {
        case .released: "released"
        case .given: "given to \(by)"
        case .takenOver: "taken by \(by)"
        case .lost: "lost to \(by)"
        case .succeeded: "then claimed by \(by)"
        case .unknown: "unknown"
        default: way.rawValue
        }
    }

    static let csvHeader = csvLine([
        "article", "desk", "title", "note", "editor", "device", "member", "token", "since",
        "learned", "end", "end_at", "end_learned", "by_editor", "by_device", "by_member",
        "revision",
    ])

    static func csvRecord(_ tenure: PastTenure) -> String {
        let holder = tenure.holder
        let end = tenure.end
        let what = [tenure.article, tenure.desk, tenure.title, tenure.note].map { $0 ?? "" }
        let who = [holder.editor, holder.device, holder.member, "\(tenure.token)"]
        let times = [tenure.since, tenure.learned].map(\.description)
        let ended = [
            end?.way.rawValue, end?.at?.description, end?.learned?.description,
            end?.by?.editor, end?.by?.device, end?.by?.member,
            end?.revision,
        ].map { $0 ?? "" }
        return csvLine(what + who + times + ended)
    }

    private static func csvLine(_ fields: [String]) -> String {
        fields.map(field).joined(separator: ",") + "\r\n"
    }

    /// Returns a CSV field (RFC 4180) with an apostrophe before any character that could start a
    /// spreadsheet formula (OWASP, "CSV injection").
    ///
    /// Iterates over scalars, because a combining accent would hide a quotation mark inside a
    /// `Character`.
    private static func field(_ text: String) -> String {
        var field = ""
        var isAtStart = true
        for scalar in text.withoutControls.unicodeScalars {
            if isAtStart, formulaSigns.contains(scalar) { field += "'" }
            if scalar == "\"" { field += "\"" }
            field.unicodeScalars.append(scalar)
            // In locales that separate fields with semicolons, a new field starts here.
            isAtStart = scalar == ";" || scalar == "\""
        }
        let isPlain = !field.unicodeScalars.contains { ",;\"".unicodeScalars.contains($0) }
        return isPlain ? field : "\"\(field)\""
    }

    /// The characters that start a formula, with the full-width forms that East Asian spreadsheets
    /// also accept.
    private static let formulaSigns = Set("=+-@\u{FF1D}\u{FF0B}\u{FF0D}\u{FF20}".unicodeScalars)
}
