/// A QR code (ISO/IEC 18004) of version 3 with error correction level M, which is large enough for
/// a `JoinCode`.
public struct QRCode: Sendable {
    /// The number of modules per side.
    public static let size = 29

    private static let maxCharacters = 61
    private static let dataBytes = 44
    private static let corrections = ReedSolomon(polynomial: 0x11d, checks: 26)
    /// The format information: level M and mask 0, with their check bits. The content is
    /// effectively random, so any mask works equally well.
    private static let format = 0x5412

    private var dark = [Bool](repeating: false, count: size * size)
    /// Marks the modules of the function patterns, which do not depend on the content.
    private var fixed = [Bool](repeating: false, count: size * size)

    /// Encodes up to 61 capital letters and digits. Returns nil for any other text.
    public init?(_ text: String) {
        let values = text.compactMap {
            $0.isASCII && !$0.isLowercase ? Int(String($0), radix: 36) : nil
        }
        guard values.count == text.count, values.count <= QRCode.maxCharacters else { return nil }
        drawPatterns()
        let data = QRCode.data(of: values)
        draw(data + QRCode.corrections.checks(of: data))
    }

    /// Returns whether a module is dark. Positions outside the code are light.
    public func isDark(row: Int, column: Int) -> Bool {
        guard (0..<QRCode.size).contains(row), (0..<QRCode.size).contains(column) else {
            return false
        }
        return dark[row * QRCode.size + column]
    }

    /// Returns the data bytes in alphanumeric mode, with padding.
    private static func data(of values: [Int]) -> [Int] {
        var bits: [Int] = []
        func add(_ number: Int, _ count: Int) {
            bits += (0..<count).reversed().map { number >> $0 & 1 }
        }
        add(2, 4)
        add(values.count, 9)
        for place in stride(from: 0, to: values.count - 1, by: 2) {
            add(values[place] * 45 + values[place + 1], 11)
        }
        if !values.count.isMultiple(of: 2), let last = values.last { add(last, 6) }
        add(0, min(4, dataBytes * 8 - bits.count))
        add(0, (8 - bits.count % 8) % 8)
        let bytes = stride(from: 0, to: bits.count, by: 8).map {
            bits[$0..<$0 + 8].reduce(0) { $0 << 1 | $1 }
        }
        return bytes
            + (bytes.count..<dataBytes).map { ($0 - bytes.count).isMultiple(of: 2) ? 0xec : 0x11 }
    }

    private mutating func fix(_ row: Int, _ column: Int, _ isDark: Bool) {
        guard (0..<QRCode.size).contains(row), (0..<QRCode.size).contains(column) else { return }
        dark[row * QRCode.size + column] = isDark
        fixed[row * QRCode.size + column] = true
    }

    private mutating func drawPatterns() {
        let last = QRCode.size - 1
        for place in 0...last {
            fix(6, place, place.isMultiple(of: 2))
            fix(place, 6, place.isMultiple(of: 2))
        }
        drawSquares(around: 3, 3, upTo: 4)
        drawSquares(around: 3, last - 3, upTo: 4)
        drawSquares(around: last - 3, 3, upTo: 4)
        drawSquares(around: 22, 22, upTo: 2)
        for place in 0..<15 {
            let isDark = QRCode.format >> place & 1 == 1
            // The first copy runs along the top-left finder pattern and skips the timing patterns.
            let near = place < 6 ? place : place < 8 ? place + 1 : 14 - place
            if place < 8 { fix(near, 8, isDark) } else { fix(8, place == 8 ? 7 : near, isDark) }
            if place < 8 { fix(8, last - place, isDark) } else { fix(last - 14 + place, 8, isDark) }
        }
        fix(last - 7, 8, true)
    }

    /// Draws a finder pattern with its light separator, or for radius 2 an alignment pattern.
    private mutating func drawSquares(around row: Int, _ column: Int, upTo radius: Int) {
        for y in -radius...radius {
            for x in -radius...radius {
                let ring = max(abs(x), abs(y))
                fix(row + y, column + x, radius == 2 ? ring != 1 : ring != 2 && ring != 4)
            }
        }
    }

    /// Places the data two columns at a time, from the right, alternately upwards and downwards.
    private mutating func draw(_ bytes: [Int]) {
        var place = 0
        let size = QRCode.size
        for pair in 0..<size / 2 {
            let right = size - 1 - 2 * pair
            // Skip the column of the timing pattern.
            let column = right > 6 ? right : right - 1
            for step in 0..<size {
                let row = pair.isMultiple(of: 2) ? size - 1 - step : step
                for column in [column, column - 1] where !fixed[row * size + column] {
                    let isSet =
                        place / 8 < bytes.count && bytes[place / 8] >> (7 - place % 8) & 1 == 1
                    dark[row * size + column] = isSet != (row + column).isMultiple(of: 2)
                    place += 1
                }
            }
        }
    }
}
