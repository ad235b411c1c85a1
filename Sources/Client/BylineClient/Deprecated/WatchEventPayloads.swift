/// A change of an article's lock.
@available(*, deprecated, message: "use the fields of Event")
public struct LockChange: Hashable, Sendable {
    /// The article's id.
    public let article: String
    /// The desk (section) of the article.
    public let desk: String?
    /// The article's lock; nil if the article is free.
    public let lock: Lock?

    /// Creates a value from its fields.
    public init(article: String, desk: String? = nil, lock: Lock?) {
        self.article = article
        self.desk = desk ?? lock?.desk
        self.lock = lock
    }
}

/// A change of an article's wait queue.
@available(*, deprecated, message: "use the fields of Event")
public struct LineChange: Hashable, Sendable {
    /// The article's id.
    public let article: String
    /// The desk (section) of the article.
    public let desk: String?
    /// The wait queue, in order.
    public let line: [Waiter]
    /// The article's lock; nil if the article is free.
    public let lock: Lock?

    /// Creates a value from its fields.
    public init(article: String, desk: String? = nil, line: [Waiter], lock: Lock?) {
        self.article = article
        self.desk = desk ?? lock?.desk
        self.line = line
        self.lock = lock
    }
}

/// A request to a holder for an article, or the answer to it.
@available(*, deprecated, message: "use the fields of Event")
public struct Asking: Codable, Hashable, Sendable {
    /// The article's id.
    public let article: String
    /// The desk (section) of the article.
    public let desk: String?
    /// Who asks, or who answers.
    public let by: Holder
    /// A message for the other editor.
    public let message: String?
    /// The time to answer, or the delay of the answer `later`.
    public let seconds: Int?
    /// The holder's answer.
    public let answer: AnswerWord?
    /// The article's lock; nil if the article is free.
    public let lock: Lock?
    /// The id of the notice that reports the answer.
    public let notice: String?
    /// When the daemon created the notice.
    public let at: Timestamp?

    /// Creates a value from its fields.
    public init(
        article: String, desk: String? = nil, by: Holder, message: String?, seconds: Int?,
        answer: AnswerWord? = nil, lock: Lock?, notice: String? = nil, at: Timestamp? = nil
    ) {
        self.article = article
        self.desk = desk ?? lock?.desk
        self.by = by
        self.message = message
        self.seconds = seconds
        self.answer = answer
        self.lock = lock
        self.notice = notice
        self.at = at
    }

    /// ``seconds`` as text.
    public var time: String { seconds.map(Self.time(ofSeconds:)) ?? "some time" }

    /// Formats a duration as, for example, "30 s", "20 min" or "2 h".
    public static func time(ofSeconds count: Int) -> String {
        switch count {
        case ..<120: "\(count) s"
        case ..<7_200: "\(count / 60) min"
        default: "\(count / 3_600) h"
        }
    }

    private enum CodingKeys: String, CodingKey {
        case article, desk, by, message, seconds, answer, lock, notice, at
    }

    /// Encodes it as JSON, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(article, forKey: .article)
        try container.encode(desk, forKey: .desk)
        try container.encode(by, forKey: .by)
        try container.encode(message, forKey: .message)
        try container.encode(seconds, forKey: .seconds)
        try container.encode(answer, forKey: .answer)
        try container.encode(lock, forKey: .lock)
        try container.encode(notice, forKey: .notice)
        try container.encode(at, forKey: .at)
    }
}

/// The loss of an article by the daemon's member.
@available(*, deprecated, message: "use the fields of Event")
public struct Loss: Codable, Hashable, Sendable {
    /// The article's id.
    public let article: String
    /// The article's lock; nil if the article is free.
    public let lock: Lock?
    /// The new holder, if there is one.
    public let by: Holder?
    /// The reason for the loss.
    public let reason: LossReason
    /// The id of the notice that reports the loss.
    public let notice: String
    /// The id of the session that had the article.
    public let session: String?
    /// When the daemon created the notice.
    public let at: Timestamp?
    /// When the new holder got the article.
    public let since: Timestamp?
    /// The reason that the new holder gave.
    public let why: String?

    /// Creates a value from its fields.
    public init(
        article: String, lock: Lock?, by: Holder?, reason: LossReason, notice: String,
        session: String? = nil, at: Timestamp? = nil, since: Timestamp? = nil,
        why: String? = nil
    ) {
        self.article = article
        self.lock = lock
        self.by = by
        self.reason = reason
        self.notice = notice
        self.session = session
        self.at = at
        self.since = since
        self.why = why
    }

    /// Encodes it as JSON, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(article, forKey: .article)
        try container.encode(lock, forKey: .lock)
        try container.encode(by, forKey: .by)
        try container.encode(reason, forKey: .reason)
        try container.encode(notice, forKey: .notice)
        try container.encode(session, forKey: .session)
        try container.encode(at, forKey: .at)
        try container.encode(since, forKey: .since)
        try container.encode(why, forKey: .why)
    }
}

/// A session that has just opened.
@available(*, deprecated, message: "use the fields of Event")
public struct OpenedSession: Codable, Hashable, Sendable {
    /// The session's id.
    public let session: String
    /// The articles that the session holds or waits for.
    public let articles: [String]

    /// Creates a value from its fields.
    public init(session: String, articles: [String]) {
        self.session = session
        self.articles = articles
    }
}

/// The move of an article to another session of the same member.
@available(*, deprecated, message: "use the fields of Event")
public struct Move: Codable, Hashable, Sendable {
    /// The article's id.
    public let article: String
    /// The session that had the article.
    public let session: String

    /// Creates a value from its fields.
    public init(article: String, session: String) {
        self.article = article
        self.session = session
    }
}
