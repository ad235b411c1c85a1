internal import BylineClient

/// A table cell, with control characters removed. A plain cell is never cut.
struct Cell {
    enum Style: String {
        case plain = ""
        case strong = "1"
        case faint = "2"
        case good = "32"
        case warning = "33"
    }

    /// What a table gives up in order to fit, the least important first.
    enum Step: CaseIterable, Comparable {
        case directories, laterArticles, endsOfNotes, longNamesAndIDs, notes, details, middlesOfIDs
        case endsOfNames

        /// Whether it removes parts, from the left column first, instead of shortening the widest.
        var omits: Bool { self == .notes || self == .details }
    }

    /// The fewest cells in which a shortened text is still worth reading.
    static let narrowest = 12
    /// A name or an id is cut to this width before anything is omitted, so that one long text
    /// spoils no other rows.
    private static let longName = 14
    private static let longID = 20

    let text: String
    let style: Style
    /// The width in terminal cells.
    let width: Int
    private(set) var isParagraph = false
    /// The cell without its quoted note; nil if it has none.
    private(set) var withoutNote: (() -> Cell)?
    /// Returns the longest form that has at most a width or, if there is none, the shortest form.
    private let shortened: (_ width: Int, _ last: Step) -> String?

    init(
        _ text: String, _ style: Style = .plain,
        shortened: @escaping (_ width: Int, _ last: Step) -> String? = { _, _ in nil }
    ) {
        self.text = text.withoutControls
        self.style = style
        self.shortened = shortened
        width = self.text.cells
    }

    /// Returns the cell in at most `limit` cells, as far as the steps up to `last` allow.
    func fitted(to limit: Int, upTo last: Step) -> Cell {
        guard width > limit, let text = shortened(limit, last) else { return self }
        let short = Cell(text, style)
        return short.width < width ? short : self
    }

    func cut(toCells limit: Int) -> Cell { Cell(text.cut(toCells: limit), style) }

    var rendered: String {
        // After right-to-left text, the next column's digits would be displayed before it (UAX #9).
        // An invisible left-to-right mark prevents that.
        let text = Terminal.isOutput && text.isRightToLeft ? text + "\u{200E}" : text
        return Terminal.hasColours && style != .plain && width > 0
            ? "\u{1B}[\(style.rawValue)m\(text)\u{1B}[0m" : text
    }
}

/// The kinds of cells that can be shortened.
extension Cell {
    /// A message in the last column, which continues on further lines.
    static func paragraph(_ text: String, _ style: Style = .plain) -> Cell {
        var cell = Cell(text, style)
        cell.isParagraph = true
        return cell
    }

    /// A name or a short phrase, which is cut last. Its `remark`, such as " (you)", is never cut.
    ///
    /// - Parameter others: the names and devices from which these must still differ.
    static func name(
        _ name: String, on device: String? = nil, among others: ShortPaths = ShortPaths([]),
        remark: String = "", _ style: Style = .plain
    ) -> Cell {
        Cell(name + (device.map { " on " + $0 } ?? "") + remark, style) { width, last in
            guard last >= .longNamesAndIDs else { return nil }
            let least = last == .endsOfNames ? narrowest : longName
            let end = (device.map { " on " + others.cutAtEnd($0, toCells: least) } ?? "") + remark
            return others.cutAtEnd(name, toCells: max(least, width - end.cells)) + end
        }
    }

    /// A detail that may be omitted, after a text that is never cut.
    static func detail(_ detail: String, after fact: String = "", _ style: Style = .plain) -> Cell {
        Cell([fact, detail].filter { !$0.isEmpty }.joined(separator: ", "), style) { _, last in
            last >= .details ? fact : nil
        }
    }

    /// A text that is shortened, and then omitted.
    static func note(_ text: String, _ style: Style = .plain) -> Cell {
        Cell(text, style) { width, last in shortenedNote(text, to: width, upTo: last) ?? "" }
    }

    /// This cell followed by a quoted note, as in `away: "lunch"`.
    func quoting(_ note: String?) -> Cell {
        guard let note else { return self }
        var cell = Cell("\(text): \"\(note)\"", style) { limit, last in
            let room = limit - width - ": \"\"".cells
            return Self.shortenedNote(note, to: room, upTo: last).map { "\(text): \"\($0)\"" }
                ?? fitted(to: limit, upTo: last).text
        }
        cell.withoutNote = { self }
        return cell
    }

    private static func shortenedNote(_ text: String, to width: Int, upTo last: Step) -> String? {
        guard last >= .endsOfNotes else { return text }
        guard last < .notes || width >= min(narrowest, text.cells) else { return nil }
        return text.withoutControls.cut(toCells: max(narrowest, width))
    }

    /// An article's id or a path, which must still differ from the column's other `paths`.
    static func path(_ path: String, among paths: ShortPaths, _ style: Style = .plain) -> Cell {
        Cell(path, style) { width, last in
            guard last >= .longNamesAndIDs else { return paths[path] }
            return paths.cut(path, toCells: max(last >= .middlesOfIDs ? narrowest : longID, width))
        }
    }
}
