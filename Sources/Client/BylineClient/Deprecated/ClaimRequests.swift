/// The body of `POST /v1/locks/{article}/claim`.
@available(*, deprecated, message: "use LockRequest")
public struct ClaimRequest: Codable, Hashable, Sendable {
    /// The desk (section) of the article.
    public let desk: String?
    /// The headline.
    public let title: String?
    /// A note for the other members.
    public let note: String?
    /// Whether to proceed although the daemon is cut off.
    public let offline: Bool
    /// The id of the session that the claim belongs to.
    public let session: String?
    /// The name of the program that makes the request; nil for a person.
    public let agent: String?
    /// The revision of the caller's copy.
    public let revision: String?

    /// Creates a value from its fields.
    public init(
        desk: String? = nil, title: String? = nil, note: String? = nil, offline: Bool = false,
        session: String? = nil, agent: String? = nil, revision: String? = nil
    ) {
        self.desk = desk
        self.title = title
        self.note = note
        self.offline = offline
        self.session = session
        self.agent = agent
        self.revision = revision
    }

    /// Decodes the request from JSON.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        self.init(
            desk: try container.decodeIfPresent(String.self, forKey: .desk),
            title: try container.decodeIfPresent(String.self, forKey: .title),
            note: try container.decodeIfPresent(String.self, forKey: .note),
            offline: try container.decodeIfPresent(Bool.self, forKey: .offline) ?? false,
            session: try container.decodeIfPresent(String.self, forKey: .session),
            agent: try container.decodeIfPresent(String.self, forKey: .agent),
            revision: try container.decodeIfPresent(String.self, forKey: .revision))
    }
}

/// The body of `POST /v1/locks/{article}/take`.
@available(*, deprecated, message: "use LockRequest")
public struct TakeRequest: Codable, Hashable, Sendable {
    /// A note for the other members.
    public let note: String?
    /// Whether to proceed although the daemon is cut off.
    public let offline: Bool
    /// The id of the session that the claim belongs to.
    public let session: String?
    /// The reason for the take-over.
    public let reason: String?
    /// Whether to take the article although its holder may be active.
    public let confirmed: Bool
    /// Whether an agent may take the article from a person.
    public let force: Bool
    /// The name of the program that makes the request; nil for a person.
    public let agent: String?
    /// The revision of the caller's copy.
    public let revision: String?

    /// Creates a value from its fields.
    public init(
        note: String? = nil, offline: Bool = false, session: String? = nil,
        reason: String? = nil, confirmed: Bool = false, force: Bool = false,
        agent: String? = nil, revision: String? = nil
    ) {
        self.note = note
        self.offline = offline
        self.session = session
        self.reason = reason
        self.confirmed = confirmed
        self.force = force
        self.agent = agent
        self.revision = revision
    }

    /// Decodes the request from JSON.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        self.init(
            note: try container.decodeIfPresent(String.self, forKey: .note),
            offline: try container.decodeIfPresent(Bool.self, forKey: .offline) ?? false,
            session: try container.decodeIfPresent(String.self, forKey: .session),
            reason: try container.decodeIfPresent(String.self, forKey: .reason),
            confirmed: try container.decodeIfPresent(Bool.self, forKey: .confirmed) ?? false,
            force: try container.decodeIfPresent(Bool.self, forKey: .force) ?? false,
            agent: try container.decodeIfPresent(String.self, forKey: .agent),
            revision: try container.decodeIfPresent(String.self, forKey: .revision))
    }
}

/// The body of `POST /v1/locks/{article}/release`.
@available(*, deprecated, message: "use LockRequest")
public struct ReleaseRequest: Codable, Hashable, Sendable {
    /// The revision that was saved last.
    public let revision: String?

    /// Creates a value from its fields.
    public init(revision: String? = nil) {
        self.revision = revision
    }
}

/// The body of `POST /v1/locks/{article}/check`.
@available(*, deprecated, message: "use LockRequest")
public struct CheckRequest: Codable, Hashable, Sendable {
    /// The token to check; nil for that of the daemon's own member.
    public let token: UInt64?
    /// The revision of the caller's copy.
    public let revision: String?

    /// Creates a value from its fields.
    public init(token: UInt64? = nil, revision: String? = nil) {
        self.token = token
        self.revision = revision
    }
}
