internal import NewsroomValues
internal import Replication

/// The recovery code of format 1, which founders may still have on paper. Its 60 base 32 characters
/// (RFC 4648) encode a version byte, the 32-byte key, and four bytes of their SHA-256 digest.
enum Format1RecoveryCode {
    private static let alphabet = Array("abcdefghijklmnopqrstuvwxyz234567")
    private static let letterCount = 60
    private static let version: UInt8 = 1

    /// Returns the key's seed, or nil if the text does not have the length of such a code.
    ///
    /// - Throws: `checksum` if the length is right but the code was mistyped.
    static func seed(of text: String) throws(CodeError) -> [UInt8]? {
        let letters = text.lowercased().filter { !$0.isWhitespace && $0 != "-" }
        guard letters.count == letterCount else { return nil }
        let digits = letters.compactMap { alphabet.firstIndex(of: $0) }
        guard digits.count == letterCount else { throw .checksum }
        let bytes = CodeText.regrouped(digits, of: 5, into: 8).map { UInt8($0) }
        let body = Array(bytes.prefix(1 + Bytes32.count))
        guard body.first == version, Bytes32(sha256: body).bytes.starts(with: bytes[body.count...])
        else { throw .checksum }
        return Array(body.dropFirst())
    }
}
