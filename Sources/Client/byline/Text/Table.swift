internal import BylineClient

/// Rows in aligned columns, two spaces apart.
///
/// A table that is too wide gives up one kind of information after another, in the order of
/// ``Cell/Step``. If that is not enough, its lines overflow, so that no warning is ever cut.
enum Table {
    private static let gap = 2

    /// Returns one line for each row. Only a ``Cell/paragraph(_:_:)`` continues on further lines.
    ///
    /// - Parameter limit: the terminal's width; nil to cut and omit nothing.
    static func lines(
        _ header: [String]?, _ rows: [[Cell]], within limit: Int? = nil
    ) -> [String] {
        func columns(of rows: [[Cell]]) -> [Column] {
            (rows.first ?? []).indices.map { index in
                Column(title: header?[index] ?? "", cells: rows.map { $0[index] })
            }
        }
        var all = columns(of: rows)
        if let limit, width(of: all) > limit {
            all = columns(of: rows.map(withoutFinalNote))
            fit(&all, within: limit)
        }
        let shown = all.indices.filter { all[$0].width > 0 || limit == nil }
        let cells = shown.map { all[$0].fitted }
        let widths = zip(shown, cells).map { max(all[$0].title.cells, $1.map(\.width).max() ?? 0) }
        let titles = header == nil ? [] : [line(shown.map { Cell(all[$0].title, .faint) }, widths)]
        return titles
            + rows.indices.flatMap { row in
                var fitted = cells.map { $0[row] }
                if let limit {
                    restoreNote(of: shown.map { rows[row][$0] }, in: &fitted, widths, within: limit)
                }
                return lines(fitted, widths, within: limit)
            }
    }

    /// A note at the end of its row needs no room in its column, because it can run on.
    private static func withoutFinalNote(_ row: [Cell]) -> [Cell] {
        guard let last = row.lastIndex(where: { $0.width > 0 }), let bare = row[last].withoutNote
        else { return row }
        return row[..<last] + [bare()] + row[(last + 1)...]
    }

    /// Gives a note that did not fit into its column the room that its own row leaves empty.
    private static func restoreNote(
        of whole: [Cell], in fitted: inout [Cell], _ widths: [Int], within limit: Int
    ) {
        guard let index = whole.firstIndex(where: { $0.withoutNote != nil }),
            let bare = whole[index].withoutNote?(), fitted[index].width <= bare.width
        else { return }
        let before = widths[..<index].reduce(0) { $0 + $1 + gap }
        let after = fitted[(index + 1)...].reduce(0) { $1.width > 0 ? $0 + $1.width + gap : $0 }
        let cell = whole[index].fitted(to: limit - before - after, upTo: .notes)
        if cell.width > bare.width { fitted[index] = cell }
    }

    private static func width(of columns: [Column]) -> Int {
        columns.reduce(-gap) { $1.width > 0 ? $0 + $1.width + gap : $0 }
    }

    private struct Column {
        let title: String
        let cells: [Cell]
        /// The room for its cells; 0 if it has nothing to show.
        var width = 0
        /// The last step that its cells may take.
        var step: Cell.Step?

        init(title: String, cells: [Cell]) {
            self.title = title
            self.cells = cells
            width = room(for: cells)
        }

        var fitted: [Cell] {
            step.map { step in cells.map { $0.fitted(to: width, upTo: step) } } ?? cells
        }

        func narrowest(after step: Cell.Step) -> Int {
            room(for: cells.map { $0.fitted(to: 0, upTo: step) })
        }

        func room(for cells: [Cell]) -> Int {
            let widest = cells.map(\.width).max() ?? 0
            return widest == 0 ? 0 : max(widest, title.cells)
        }
    }

    private static func fit(_ columns: inout [Column], within limit: Int) {
        var isTooWide: Bool { width(of: columns) > limit }
        let whole = columns.map(\.width)
        for step in Cell.Step.allCases where isTooWide {
            let floors = columns.map { $0.width == 0 ? 0 : $0.narrowest(after: step) }
            while isTooWide {
                let flexible = columns.indices.filter { columns[$0].width > floors[$0] }
                let widest = flexible.max { columns[$0].width < columns[$1].width }
                guard let next = step.omits ? flexible.first : widest else { break }
                // A column that can disappear does so at once, because gaps in it would mislead.
                columns[next].width = step.omits && floors[next] == 0 ? 0 : columns[next].width - 1
                columns[next].step = step
            }
        }
        // What was omitted may have left room for what was shortened before.
        for index in columns.indices where columns[index].width > 0 {
            columns[index].width = columns[index].room(for: columns[index].fitted)
        }
        for index in columns.indices where columns[index].width > 0 && !isTooWide {
            columns[index].width = min(
                whole[index], columns[index].width + limit - width(of: columns))
        }
        // One row that must overflow is no reason for the others to do so.
        if let last = columns.lastIndex(where: { $0.width > 0 }) {
            while isTooWide, columns[last].width > 1 { columns[last].width -= 1 }
        }
    }

    private static func lines(_ cells: [Cell], _ widths: [Int], within limit: Int?) -> [String] {
        guard let limit, let last = cells.last, last.isParagraph else {
            return [line(cells, widths)]
        }
        let start = widths.dropLast().reduce(0) { $0 + $1 + gap }
        let blanks = cells.dropLast().map { _ in Cell("") }
        let parts = last.text.isEmpty ? [""] : last.text.wrapped(toCells: limit - start)
        return parts.enumerated().map { number, text in
            line((number == 0 ? cells.dropLast() : blanks) + [Cell(text, last.style)], widths)
        }
    }

    private static func line(_ cells: [Cell], _ widths: [Int]) -> String {
        // A line needs no trailing spaces.
        guard let last = cells.lastIndex(where: { $0.width > 0 }) else { return "" }
        return zip(cells[..<last], widths).map { cell, width in
            cell.rendered + String(repeating: " ", count: max(0, width - cell.width) + gap)
        }.joined() + cells[last].rendered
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
