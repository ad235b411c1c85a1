internal import BylineClient

/// A table cell, with control characters removed.
struct Cell {
    enum Style: String {
        case plain = ""
        case strong = "1"
        case faint = "2"
        case good = "32"
        case warning = "33"
    }

    let text: String
    private let style: Style
    /// The width in terminal cells.
    let width: Int

    init(_ text: String, _ style: Style = .plain) {
        self.text = text.withoutControls
        self.style = style
        width = self.text.cells
    }

    func cut(toCells limit: Int) -> Cell {
        width > limit ? Cell(text.cut(toCells: limit), style) : self
    }

    var rendered: String {
        // After right-to-left text, the next column's digits would be displayed before it (UAX #9).
        // An invisible left-to-right mark prevents that.
        let text = Terminal.isOutput && text.isRightToLeft ? text + "\u{200E}" : text
        return Terminal.hasColours && style != .plain
            ? "\u{1B}[\(style.rawValue)m\(text)\u{1B}[0m" : text
    }
}

/// Rows in aligned columns, two spaces apart.
enum Table {
    private static let gap = 2
    /// The minimum width to which a column is truncated.
    private static let narrowest = 8

    /// Returns the lines of a table. Each column is as wide as its widest cell. If the table
    /// exceeds `limit`, empty columns are omitted and the widest are truncated.
    static func lines(
        _ header: [String]?, _ rows: [[Cell]], within limit: Int? = nil
    ) -> [String] {
        let all = (header.map { [$0.map { Cell($0, .faint) }] } ?? []) + rows
        var columns = Array((all.first ?? []).indices)
        var widths = columns.map { column in all.map { $0[column].width }.max() ?? 0 }
        func isTooWide(_ limit: Int) -> Bool {
            columns.reduce(-gap) { $0 + widths[$1] + gap } > limit
        }
        if let limit, isTooWide(limit) {
            columns = columns.filter { column in rows.contains { $0[column].text != "-" } }
            while isTooWide(limit),
                let widest = columns.max(by: { widths[$0] < widths[$1] }),
                widths[widest] > narrowest
            {
                widths[widest] -= 1
            }
        }
        return all.map { row in
            columns.map { column in
                let cell = row[column].cut(toCells: widths[column])
                // The last column needs no trailing spaces.
                let padding = column == columns.last ? 0 : widths[column] - cell.width
                return cell.rendered + String(repeating: " ", count: padding)
            }.joined(separator: String(repeating: " ", count: gap))
        }
    }
}

extension Output {
    /// Writes a table.
    ///
    /// - Parameter fits: whether to truncate the table to the terminal's width.
    static func table(
        _ header: [String]?, _ rows: [[Cell]], fits: Bool = false, orElse remedy: String? = nil
    ) throws(Failure) {
        let lines = Table.lines(header, rows, within: fits ? Terminal.size?.columns : nil)
        try write(lines.map { $0 + "\n" }.joined(), orElse: remedy)
    }
}
