/// Percent-encoding of arbitrary text as one segment of a URL path (RFC 3986, section 3.3).
public enum PathSegment {
    /// A dot is also unreserved, but is escaped so that "." and ".." are not read as dot segments.
    private static let unescaped = Set(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_~".utf8)

    /// Percent-encodes every byte except letters, digits, `-`, `_` and `~`. That includes `/`, `%`
    /// and spaces.
    public static func encode(_ text: String) -> String {
        text.utf8.reduce(into: "") { encoded, byte in
            if unescaped.contains(byte) {
                encoded.unicodeScalars.append(Unicode.Scalar(byte))
            } else {
                encoded += (byte < 0x10 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
            }
        }
    }

    /// Decodes a percent-encoded segment. Returns nil if an escape is truncated or not hexadecimal,
    /// if a byte that must be escaped is not, or if the result is not UTF-8.
    public static func decode(_ segment: some StringProtocol) -> String? {
        let text = String(segment)
        guard text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else { return nil }
        return text.utf8.contains(UInt8(ascii: "%")) ? decodeLeniently(text) : text
    }

    /// The same, but it lets blanks and other letters through, as in a pasted URI.
    package static func decodeLeniently(_ text: some StringProtocol) -> String? {
        var rest = Array(text.utf8)[...]
        var decoded = [UInt8]()
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%") else {
                decoded.append(byte)
                continue
            }
            let digits = rest.prefix(2).compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
            guard digits.count == 2 else { return nil }
            decoded.append(UInt8(digits[0] * 16 + digits[1]))
            rest = rest.dropFirst(2)
        }
        return String(validating: decoded, as: UTF8.self)
    }
}
