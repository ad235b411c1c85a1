internal import QRCodes

/// Renders a QR code on a terminal, with two vertically adjacent modules per character.
enum TerminalQRCode {
    /// Returns the lines of the QR code for a text, or nil if the terminal cannot show it.
    static func lines(of text: String) -> [String]? {
        guard Terminal.hasColours, Terminal.isUnicode, let matrix = QRCode(text),
            Terminal.size?.columns ?? 0 >= matrix.size + 2 * margin
        else { return nil }
        return lines(of: matrix)
    }

    /// Renders the QR code in black on white, regardless of the terminal's colours.
    static func lines(of matrix: QRCode) -> [String] {
        stride(from: -margin, to: matrix.size + margin, by: 2).map { row in
            let marks = (-margin..<matrix.size + margin).map { column in
                switch (
                    matrix.isDark(row: row, column: column),
                    matrix.isDark(row: row + 1, column: column)
                ) {
                case (true, true): "█"
                case (true, false): "▀"
                case (false, true): "▄"
                case (false, false): " "
                }
            }
            return "\u{1B}[38;5;16;48;5;231m" + marks.joined() + "\u{1B}[0m"
        }
    }

    /// The width of the quiet zone that scanners need around the code, in modules.
    private static let margin = 4
}
