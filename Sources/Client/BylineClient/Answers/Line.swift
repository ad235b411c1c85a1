/// A member in line for an article.
public struct Waiter: Codable, Hashable, Sendable {
    /// The waiting member.
    public let who: Holder
    /// The waiting member's note to the other members.
    public let note: String?
    /// Whether the member has asked the holder for the article and has no answer yet.
    public let asks: Bool
    /// The message of its request. Only the holder and the asker are shown it.
    public var message: String?
    /// When its request reached the holder. Only the holder is shown it.
    public var askedAt: Timestamp?
    /// When the holder expects to finish, according to the answer to its request. Only the holder
    /// and the asker are shown it, until that time has passed or their daemon restarts.
    public var expectedAt: Timestamp?

    /// Creates a waiter.
    public init(who: Holder, note: String? = nil, asks: Bool = false) {
        self.who = who
        self.note = note
        self.asks = asks
    }

    /// Writes every field, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(who, forKey: .who)
        try container.encode(note, forKey: .note)
        try container.encode(asks, forKey: .asks)
        try container.encodeIfPresent(message, forKey: .message)
        try container.encodeIfPresent(askedAt, forKey: .askedAt)
        try container.encodeIfPresent(expectedAt, forKey: .expectedAt)
    }
}
