/// What is known of a token. Only ``current`` permits a save.
public typealias CheckOutcome = Word<CheckAnswer>

extension CheckOutcome {
    /// It is the holder's, and the daemon can vouch for it.
    public static var current: Self { named() }
    /// The article is held under another token.
    public static var stale: Self { named() }
    /// It is the holder's, but another revision than the one named was saved last: what would be
    /// saved was made from an older copy.
    public static var staleCopy: Self { named() }
    /// It is the holder's, who is gone: anyone may claim the article.
    public static var orphaned: Self { named() }
    /// Nobody holds the article.
    public static var free: Self { named() }
    /// Its claim waits for the acks of a majority.
    public static var pending: Self { named() }
    /// The daemon cannot tell: it hears too few others, was away, or knows only older tokens.
    public static var unverified: Self { named() }
}

/// The answer to a check.
public struct CheckAnswer: StatusReply {
    /// What is known of the token.
    public let outcome: CheckOutcome
    /// What that means, and, unless it is current, what to do before saving: a sentence without
    /// capital and period.
    public let text: String
    /// The article's lock, or the pending claim; nil when it is free.
    public let lock: Lock?
    /// Whether the daemon is connected, alone or cut off; nil from a daemon before 0.3.0.
    public var connectivity: Connectivity?
    /// When the daemon last heard a colleague, unless it is connected: the age of its knowledge.
    public var lastContact: Timestamp?
    /// A caveat to a permitted save: the daemon has never seen the revision that was named.
    public var warning: String?

    /// An answer.
    public init(_ outcome: CheckOutcome, _ text: String, lock: Lock?) {
        self.outcome = outcome
        self.text = text.withoutControls
        self.lock = lock
    }

    /// 200 permits a save; 503 says that the daemon cannot tell, 409 that it must not be.
    public var status: Int { outcome == .current ? 200 : outcome == .unverified ? 503 : 409 }

    /// The same as ``text``, unless the token is current; then nil.
    public var message: String? { outcome == .current || text.isEmpty ? nil : text }

    private enum EncodingKeys: String, CodingKey {
        case outcome, text, message, lock, connectivity, lastContact, warning
    }

    /// Also writes ``message``, and `null` for a missing lock.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: EncodingKeys.self)
        try container.encode(outcome, forKey: .outcome)
        try container.encode(text, forKey: .text)
        try container.encodeIfPresent(message, forKey: .message)
        try container.encode(lock, forKey: .lock)
        try container.encodeIfPresent(connectivity, forKey: .connectivity)
        try container.encodeIfPresent(lastContact, forKey: .lastContact)
        try container.encodeIfPresent(warning, forKey: .warning)
    }
}
