internal import CQREncode

/// A QR code (ISO/IEC 18004) with error correction level M.
public struct QRCode: Sendable {
    /// The number of modules per side.
    public let size: Int

    private let dark: [Bool]

    /// Encodes a text in the smallest version that holds it. Returns nil if none does.
    public init?(_ text: String) {
        guard let code = QRcode_encodeString(text, 0, QR_ECLEVEL_M, QR_MODE_8, 1) else {
            return nil
        }
        defer { QRcode_free(code) }
        size = Int(code.pointee.width)
        dark = UnsafeBufferPointer(start: code.pointee.data, count: size * size).map { $0 & 1 == 1 }
    }

    /// The rows of modules, in which 1 is dark and 0 is light.
    public var rows: [String] {
        (0..<size).map { row in String((0..<size).map { dark[row * size + $0] ? "1" : "0" }) }
    }

    /// Returns whether a module is dark. Positions outside the code are light.
    public func isDark(row: Int, column: Int) -> Bool {
        [row, column].allSatisfy((0..<size).contains) && dark[row * size + column]
    }
}
