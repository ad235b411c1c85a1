internal import BylineClient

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
        let whole = (all.first ?? []).indices.map { index in
            Column(
                index: index, width: all.map { $0[index].width }.max() ?? 0,
                cells: rows.map { $0[index] })
        }
        guard let limit, width(of: whole) > limit else { return all.map { line($0, in: whole) } }
        var columns = whole
        for index in columns.indices {
            columns[index].width = all.flatMap { $0[index].shortLines.map(\.cells) }.max() ?? 0
        }
        columns = fitted(columns.filter { !$0.isEmpty }, within: limit)
        return all.flatMap { lines(of: $0, in: columns, within: limit) }
    }

    private struct Column {
        let index: Int
        var width: Int
        let cells: [Cell]

        /// The texts of its cells, by their last path component.
        let paths: [String: [String]]

        init(index: Int, width: Int, cells: [Cell]) {
            self.index = index
            self.width = width
            self.cells = cells
            let texts = cells.filter { $0.fit == .end }.flatMap(\.shortLines)
            paths = Dictionary(grouping: Set(texts), by: \.fileName)
        }

        var isEmpty: Bool { cells.flatMap(\.shortLines).allSatisfy(["", "-"].contains) }
        var canMove: Bool { cells.contains { $0.substitute != nil } }
        /// The width of its paths with only the directories that tell them apart.
        var fileWidth: Int {
            let widths = cells.flatMap(\.shortLines).map {
                $0.shortPath(among: namesakes(of: $0)).cells
            }
            return (widths.max() ?? 0) + "…/".cells
        }

        func namesakes(of path: String) -> [String] { paths[path.fileName] ?? [] }

        func has(_ fits: Cell.Fit...) -> Bool { cells.contains { fits.contains($0.fit) } }
    }

    private static func width(of columns: [Column]) -> Int {
        columns.reduce(-gap) { $0 + $1.width + gap }
    }

    /// Gives up one thing after another until the table fits. People and files' names come last.
    private static func fitted(_ all: [Column], within limit: Int) -> [Column] {
        var columns = all
        var fits: Bool { width(of: columns) <= limit }
        func narrow(_ kinds: Cell.Fit..., to least: (Column) -> Int = { _ in narrowest }) {
            let floors = columns.map { column in
                kinds.contains { column.has($0) } && !column.has(.whole)
                    ? max(narrowest, least(column)) : .max
            }
            while !fits {
                let flexible = columns.indices.filter { columns[$0].width > floors[$0] }
                guard let widest = flexible.max(by: { columns[$0].width < columns[$1].width })
                else { return }
                columns[widest].width -= 1
            }
        }
        func withoutLast(where isSpare: (Column) -> Bool) -> [Column]? {
            guard !fits, all.count > 2, let spare = all.last(where: isSpare) else { return nil }
            return fitted(all.filter { $0.index != spare.index }, within: limit)
        }
        if let fewer = withoutLast(where: { $0.has(.minor) }) { return fewer }
        narrow(.end, to: \.fileWidth)
        if let fewer = withoutLast(where: \.canMove) { return fewer }
        narrow(.beginning, .wrapped)
        if let fewer = withoutLast(where: { $0.has(.beginning) }) { return fewer }
        narrow(.end, .name, .minor)
        return withoutLast { _ in true } ?? columns
    }

    private static func lines(of row: [Cell], in columns: [Column], within limit: Int) -> [String] {
        let cells = columns.map { column in
            let cell = row[column.index]
            return cell.lines(
                inCells: column.width, among: cell.shortLines.flatMap(column.namesakes))
        }
        let lines = (0..<(cells.map(\.count).max() ?? 0)).map { number in
            line(cells.map { number < $0.count ? $0[number] : Cell("") }, in: columns)
        }
        let remarks = row.enumerated().flatMap { index, cell in
            columns.contains { $0.index == index }
                ? cell.remarks : cell.remarks + [cell.substitute ?? ""]
        }
        let below = remarks.filter { !$0.isEmpty }.joined(separator: "; ")
        return lines + below.broken(atCells: limit - gap).map { "  " + Cell($0, .faint).rendered }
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
