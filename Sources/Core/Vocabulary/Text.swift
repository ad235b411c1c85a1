/// Text for replication: UTF-8 of bounded length, without control characters, compared by bytes.
///
/// `String` compares by canonical equivalence, which depends on the Unicode version. Replicated
/// state must not, so this type compares the bytes.
public struct Text: Hashable, Sendable, CustomStringConvertible {
    public let utf8: [UInt8]

    /// Validates `string`.
    ///
    /// - Throws: `TextError` if it is empty, is longer than `limit` bytes, or contains a control
    ///   character (U+0000 to U+001F, U+007F to U+009F).
    public init(_ string: String, limit: Int) throws(TextError) {
        let bytes = Array(string.utf8)
        guard !bytes.isEmpty else { throw .empty }
        guard bytes.count <= limit else { throw .tooLong(bytes: bytes.count, limit: limit) }
        for scalar in string.unicodeScalars
        where scalar.value < 0x20 || (0x7F...0x9F).contains(scalar.value) {
            throw .controlCharacter(scalar.value)
        }
        utf8 = bytes
    }

    /// Hashes all bytes in one call, for speed: every message looks up articles by id.
    public func hash(into hasher: inout Hasher) {
        utf8.withUnsafeBytes { hasher.combine(bytes: $0) }
    }

    public var description: String { String(decoding: utf8, as: UTF8.self) }
}

public enum TextError: Error, Equatable, Sendable, CustomStringConvertible {
    case empty
    case tooLong(bytes: Int, limit: Int)
    case controlCharacter(UInt32)

    /// The error message, without its subject. The caller prepends the name of the field.
    public var description: String {
        switch self {
        case .empty: "is empty; enter at least one character"
        case .tooLong(let bytes, let limit):
            "has \(bytes) bytes of UTF-8; at most \(limit) are allowed"
        case .controlCharacter(let scalar):
            "contains the control character U+\(hexadecimal(scalar)); remove it"
        }
    }

    private func hexadecimal(_ scalar: UInt32) -> String {
        let digits = String(scalar, radix: 16, uppercase: true)
        return String(repeating: "0", count: max(0, 4 - digits.count)) + digits
    }
}

extension Text: Comparable {
    /// Orders texts by their bytes.
    public static func < (left: Text, right: Text) -> Bool {
        left.utf8.lexicographicallyPrecedes(right.utf8)
    }
}

extension Text: Codable {
    /// Decodes a string without validating it; recorded texts were validated when they were
    /// created.
    public init(from decoder: any Decoder) throws {
        utf8 = Array(try decoder.singleValueContainer().decode(String.self).utf8)
    }

    /// Encodes the text as a string.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}
