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

    /// What remains of a cell in a table that is too wide.
    enum Fit {
        case beginning
        /// For a detail. Its column is the first to be left out.
        case minor
        /// For a person, who is cut last.
        case name
        /// For an id or a path. It loses its directories, and its file's name is cut last.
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
    /// The lines that replace the text in a table that is too wide.
    private(set) var shortLines: [String]
    /// What the short lines leave out. It goes below the row.
    private(set) var remarks: [String] = []
    /// What goes below the row if the column is left out.
    private(set) var substitute: String?

    init(_ text: String, _ style: Style = .plain, fit: Fit = .beginning) {
        self.text = text.withoutControls
        self.style = style
        self.fit = fit
        width = self.text.cells
        shortLines = [self.text]
    }

    func with(_ fit: Fit) -> Cell { Cell(text, style, fit: fit) }

    func shortened(to lines: [String], remarks: [String?]) -> Cell {
        var cell = self
        cell.shortLines = lines.map(\.withoutControls)
        cell.remarks = remarks.compactMap { $0?.withoutControls }
        return cell
    }

    /// Lets the column move below its row. An empty remark says nothing there.
    func orRemark(_ remark: String) -> Cell {
        var cell = self
        cell.substitute = remark.withoutControls
        return cell
    }

    func cut(toCells limit: Int) -> Cell { Cell(text.cut(toCells: limit), style) }

    /// - Parameter column: the texts of its column, from which a shortened path must differ.
    func lines(inCells limit: Int, among column: [String]) -> [Cell] {
        if fit == .wrapped, width > limit {
            return text.wrapped(toCells: limit).map { Cell($0, style) }
        }
        return shortLines.map { line in
            Cell(
                fit == .end
                    ? line.pathEnd(inCells: limit, among: column) : line.cut(toCells: limit),
                style)
        }
    }

    var rendered: String {
        // After right-to-left text, the next column's digits would be displayed before it (UAX #9).
        // An invisible left-to-right mark prevents that.
        let text = Terminal.isOutput && text.isRightToLeft ? text + "\u{200E}" : text
        return Terminal.hasColours && style != .plain
            ? "\u{1B}[\(style.rawValue)m\(text)\u{1B}[0m" : text
    }
}
