/// Thirty-two opaque bytes, such as a public key or a SHA-256 digest, ordered byte by byte.
///
/// They are stored as four machine words instead of an array, because ids are compared and hashed
/// for every entry.
public struct Bytes32: Hashable, Comparable, Sendable {
    /// The bytes as four big-endian words.
    package let words: (UInt64, UInt64, UInt64, UInt64)

    public static let count = 32

    public static let zero = Bytes32(words: (0, 0, 0, 0))

    private init(words: (UInt64, UInt64, UInt64, UInt64)) { self.words = words }

    /// Creates a value, or returns nil unless there are exactly 32 bytes.
    public init?(_ bytes: some Collection<UInt8>) {
        guard bytes.count == Bytes32.count else { return nil }
        func read(_ buffer: UnsafeBufferPointer<UInt8>) -> (UInt64, UInt64, UInt64, UInt64) {
            let raw = UnsafeRawBufferPointer(buffer)
            func word(_ offset: Int) -> UInt64 {
                UInt64(bigEndian: raw.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
            }
            return (word(0), word(8), word(16), word(24))
        }
        words =
            bytes.withContiguousStorageIfAvailable(read)
            ?? Array(bytes).withUnsafeBufferPointer(read)
    }

    /// Creates a value, or returns nil unless `hex` is exactly 64 hexadecimal digits.
    public init?(hex: some StringProtocol) {
        let digits = hex.utf8.compactMap { character in
            Character(UnicodeScalar(character)).hexDigitValue.map(UInt8.init)
        }
        guard digits.count == 2 * Bytes32.count, hex.utf8.count == digits.count else { return nil }
        self.init(
            stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] })
    }

    /// The 32 bytes, in order.
    public var bytes: [UInt8] {
        let ordered = (
            words.0.bigEndian, words.1.bigEndian, words.2.bigEndian, words.3.bigEndian
        )
        return withUnsafeBytes(of: ordered, Array.init)
    }

    /// Returns `hash` with these bytes mixed in. The result is the same on every machine, and is
    /// suitable only as a hint.
    package func mixed(into hash: UInt64) -> UInt64 {
        hash.mixed(with: words.0).mixed(with: words.1).mixed(with: words.2).mixed(with: words.3)
    }

    /// 64 lower-case hexadecimal digits.
    public var hex: String { bytes.hex }

    public static func == (left: Bytes32, right: Bytes32) -> Bool { left.words == right.words }

    /// Byte-wise lexicographic order.
    public static func < (left: Bytes32, right: Bytes32) -> Bool { left.words < right.words }

    /// Hashes only the first word, because keys and digests are effectively random in every word.
    /// An attacker who generates keys that share 64 bits can only slow down a table of bounded
    /// size.
    public func hash(into hasher: inout Hasher) { hasher.combine(words.0) }
}

extension UInt64 {
    /// 16 lower-case hexadecimal digits.
    package var hex: String { withUnsafeBytes(of: bigEndian, Array.init).hex }
}

extension [UInt8] {
    /// Two lower-case hexadecimal digits for each byte.
    package var hex: String {
        String(unsafeUninitializedCapacity: 2 * count) { text in
            func digit(_ half: UInt8) -> UInt8 { half < 10 ? 48 + half : 87 + half }
            for (place, byte) in enumerated() {
                text[2 * place] = digit(byte >> 4)
                text[2 * place + 1] = digit(byte & 15)
            }
            return 2 * count
        }
    }
}

extension Bytes32: Codable {
    /// Reads 64 hexadecimal digits.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard let value = Bytes32(hex: try container.decode(String.self)) else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: "expected 64 hexadecimal digits")
        }
        self = value
    }

    /// Writes 64 lower-case hexadecimal digits.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(hex)
    }
}
