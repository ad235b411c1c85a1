/// The body of `POST /v1/locks/{article}/wait`.
@available(*, deprecated, message: "use LockRequest")
public struct WaitRequest: Codable, Hashable, Sendable {
    /// The desk (section) of the article.
    public let desk: String?
    /// The headline.
    public let title: String?
    /// A note for the other members.
    public let note: String?
    /// The id of the session that the request belongs to.
    public let session: String?
    /// Whether the claim stays when the session ends.
    public let lasting: Bool
    /// The name of the program that makes the request; nil for a person.
    public let agent: String?

    /// Creates a value from its fields.
    public init(
        desk: String? = nil, title: String? = nil, note: String? = nil, session: String? = nil,
        lasting: Bool = false, agent: String? = nil
    ) {
        self.desk = desk
        self.title = title
        self.note = note
        self.session = session
        self.lasting = lasting
        self.agent = agent
    }

    /// Decodes the request from JSON.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        self.init(
            desk: try container.decodeIfPresent(String.self, forKey: .desk),
            title: try container.decodeIfPresent(String.self, forKey: .title),
            note: try container.decodeIfPresent(String.self, forKey: .note),
            session: try container.decodeIfPresent(String.self, forKey: .session),
            lasting: try container.decodeIfPresent(Bool.self, forKey: .lasting) ?? false,
            agent: try container.decodeIfPresent(String.self, forKey: .agent))
    }
}

/// The body of `POST /v1/locks/{article}/give`.
@available(*, deprecated, message: "use LockRequest")
public struct GiveRequest: Codable, Hashable, Sendable {
    /// The recipient: an editor's name, a device's name, or a member's key.
    public let to: String

    /// Creates a value from its fields.
    public init(to: String) {
        self.to = to
    }
}

/// The body of `POST /v1/locks/{article}/ask`.
@available(*, deprecated, message: "use LockRequest")
public struct AskRequest: Codable, Hashable, Sendable {
    /// A message for the other editor.
    public let message: String?
    /// The time to answer, or the delay of the answer `later`.
    public let seconds: Int?
    /// The id of the session that the request belongs to.
    public let session: String?

    /// Creates a value from its fields.
    public init(message: String? = nil, seconds: Int? = nil, session: String? = nil) {
        self.message = message
        self.seconds = seconds
        self.session = session
    }
}

/// The body of `POST /v1/locks/{article}/answer`.
@available(*, deprecated, message: "use LockRequest")
public struct AnswerRequest: Codable, Hashable, Sendable {
    /// The holder's answer.
    public let answer: AnswerWord
    /// The recipient: an editor's name, a device's name, or a member's key.
    public let to: String?
    /// The time to answer, or the delay of the answer `later`.
    public let seconds: Int?
    /// A message for the other editor.
    public let message: String?

    /// Creates a value from its fields.
    public init(
        answer: AnswerWord, to: String? = nil, seconds: Int? = nil, message: String? = nil
    ) {
        self.answer = answer
        self.to = to
        self.seconds = seconds
        self.message = message
    }
}
