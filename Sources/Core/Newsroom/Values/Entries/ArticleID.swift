/// An article of the newsroom's CMS: an opaque id of 1 to 256 bytes of UTF-8.
public struct ArticleID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    public let text: Text

    /// Creates an id. Throws if the string is empty, too long or contains a control character.
    public init(_ string: String) throws(TextError) {
        text = try Text(string, limit: NewsroomLimits.articleBytes)
    }

    /// Byte-wise order.
    public static func < (left: ArticleID, right: ArticleID) -> Bool { left.text < right.text }

    public var description: String { text.description }

    /// Decodes the id from a string.
    public init(from decoder: any Decoder) throws { text = try Text(from: decoder) }

    /// Encodes the id as a string.
    public func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }
}
