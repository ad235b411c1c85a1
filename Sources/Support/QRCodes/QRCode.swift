internal import CQREncode

/// A QR code (ISO/IEC 18004) of version 3 with error correction level M, which is large enough for
/// a `JoinCode`.
public struct QRCode: Sendable {
    /// The number of modules per side.
    public static let size = 29

    private let dark: [Bool]

    /// Encodes a text. Returns nil if it needs more room than 61 capital letters and digits.
    public init?(_ text: String) {
        guard let code = QRcode_encodeString(text, 3, QR_ECLEVEL_M, QR_MODE_8, 1) else {
            return nil
        }
        defer { QRcode_free(code) }
        guard code.pointee.width == Self.size else { return nil }
        dark = UnsafeBufferPointer(start: code.pointee.data, count: Self.size * Self.size).map {
            $0 & 1 == 1
        }
    }

    /// Returns whether a module is dark. Positions outside the code are light.
    public func isDark(row: Int, column: Int) -> Bool {
        [row, column].allSatisfy((0..<Self.size).contains) && dark[row * Self.size + column]
    }
}
