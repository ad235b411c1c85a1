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

    /// What remains of a cell in a column that is too narrow for it.
    enum Fit {
        case beginning
        /// For an id or a path, whose last part tells it from its neighbours.
        case end
        /// For a time, or a key that is typed into another command. Its column does not shrink.
        case whole
        /// For a message, which continues on further lines.
        case wrapped
    }

    let text: String
    private let style: Style
    let fit: Fit
    /// The width in terminal cells.
    let width: Int

    init(_ text: String, _ style: Style = .plain, fit: Fit = .beginning) {
        self.text = text.withoutControls
        self.style = style
        self.fit = fit
        width = self.text.cells
    }

    func with(_ fit: Fit) -> Cell { Cell(text, style, fit: fit) }

    func cut(toCells limit: Int) -> Cell {
        guard width > limit else { return self }
        return Cell(fit == .end ? text.end(inCells: limit) : text.cut(toCells: limit), style)
    }

    fileprivate func lines(inCells limit: Int) -> [Cell] {
        guard fit == .wrapped, width > limit else { return [cut(toCells: limit)] }
        return text.wrapped(toCells: limit).map { Cell($0, style) }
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

    /// Returns the lines of a table. Each column is as wide as its widest cell, unless the table
    /// then exceeds `limit`.
    static func lines(
        _ header: [String]?, _ rows: [[Cell]], within limit: Int? = nil
    ) -> [String] {
        let all = (header.map { [$0.map { Cell($0, .faint) }] } ?? []) + rows
        var columns = (all.first ?? []).indices.map { index in
            Column(index: index, width: all.map { $0[index].width }.max() ?? 0)
        }
        if let limit { columns = fitted(columns, of: rows, within: limit) }
        return all.flatMap { row in
            let cells = columns.map { row[$0.index].lines(inCells: $0.width) }
            return (0..<(cells.map(\.count).max() ?? 0)).map { number in
                line(cells.map { number < $0.count ? $0[number] : Cell("") }, in: columns)
            }
        }
    }

    private struct Column {
        let index: Int
        var width: Int
    }

    /// Leaves out the empty columns, and narrows the widest. If that is not enough, it leaves out
    /// columns from the right.
    private static func fitted(_ all: [Column], of rows: [[Cell]], within limit: Int) -> [Column] {
        func isTooWide(_ columns: [Column]) -> Bool {
            columns.reduce(-gap) { $0 + $1.width + gap } > limit
        }
        guard isTooWide(all) else { return all }
        var shown = all.filter { column in
            rows.contains { !["", "-"].contains($0[column.index].text) }
        }
        while true {
            var columns = shown
            let flexible = columns.indices.filter { place in
                !rows.contains { $0[columns[place].index].fit == .whole }
            }
            while isTooWide(columns),
                let widest = flexible.max(by: { columns[$0].width < columns[$1].width }),
                columns[widest].width > narrowest
            {
                columns[widest].width -= 1
            }
            guard isTooWide(columns), shown.count > 2 else { return columns }
            shown.removeLast()
        }
    }

    private static func line(_ cells: [Cell], in columns: [Column]) -> String {
        zip(cells, columns).map { cell, column in
            // The last column needs no trailing spaces.
            let padding = column.index == columns.last?.index ? 0 : column.width - cell.width
            return cell.rendered + String(repeating: " ", count: max(0, padding))
        }.joined(separator: String(repeating: " ", count: gap))
    }
}

extension Output {
    /// Writes a table. It fits the terminal's width, and loses nothing in a pipe.
    static func table(
        _ header: [String]?, _ rows: [[Cell]], orElse remedy: String? = nil
    ) throws(Failure) {
        let lines = Table.lines(header, rows, within: Terminal.size?.columns)
        try write(lines.map { $0 + "\n" }.joined(), orElse: remedy)
    }
}
