/// A member in line for an article.
public struct Waiter: Codable, Hashable, Sendable {
    /// Who waits.
    public let who: Holder
    /// A word of the waiter's to the others.
    public let note: String?
    /// Whether the waiter asks the holder for it, and has no answer yet.
    public let asks: Bool

    /// A waiter.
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
    }
}
