/// The request of an operation on one article. Send it with ``DaemonClient/perform(_:_:_:)``.
public protocol ArticleRequest: Codable, Hashable, Sendable {}

/// An ``ArticleRequest`` that you may omit, because all of its fields are optional.
public protocol OptionalArticleRequest: ArticleRequest {}

/// The request of an operation that has no fields, such as ``APIOperation/unwait``.
public struct EmptyRequest: OptionalArticleRequest {
    /// Creates a request.
    public init() {}
}

/// The request of ``APIOperation/claim``.
public struct LockRequest: OptionalArticleRequest {
    /// The desk (section) of the claim.
    public var desk: String?
    /// The headline of the claim.
    public var title: String?
    /// A note on the claim, for colleagues.
    public var note: String?
    /// The session that the claim belongs to and ends with; nil for none.
    public var session: String?
    /// The name of the agent that makes the request; nil for a person, or to use the session's
    /// agent.
    public var agent: String?
    /// The revision of the caller's copy. The answer has a warning if it is not the last saved one.
    public var revision: String?
    /// Whether to proceed although the daemon cannot reach its peers.
    @DefaultFalse public var offline: Bool
    /// A token that the claim must exceed, because the CMS has seen it.
    public var above: UInt64?
    /// For a claim in a session: whether a person has just requested it. That verifies the lock
    /// while the daemon is alone.
    @DefaultFalse public var confirmed: Bool
    /// Application data that colleagues see as ``Lock/context``; at most 1,024 bytes of JSON.
    public var context: JSONValue?
    /// The session's earlier claim. The new claim is refused if anyone has held the article since.
    public var resume: String?
    /// For a claim in a session: the seconds after which it ends. Until then it lasts even if the
    /// session has no connection. Another claim in that session replaces or removes the lease.
    public var lease: Int?
    /// For a person's claim outside a session: whether the lock stays while this machine is off. It
    /// also reserves a lock that the caller holds already.
    @DefaultFalse public var reserve: Bool
    /// Whether the claim leaves the lifetime of a lock that the caller holds as it is. Outside a
    /// session, a new lock then has ``Lock/untilOpened``.
    @DefaultFalse public var untilOpened: Bool

    /// Creates a request.
    public init(
        desk: String? = nil, title: String? = nil, note: String? = nil, session: String? = nil,
        agent: String? = nil, revision: String? = nil, offline: Bool = false, above: UInt64? = nil,
        confirmed: Bool = false, context: JSONValue? = nil, resume: String? = nil,
        lease: Int? = nil, reserve: Bool = false, untilOpened: Bool = false
    ) {
        self.desk = desk
        self.title = title
        self.note = note
        self.session = session
        self.agent = agent
        self.revision = revision
        self.offline = offline
        self.above = above
        self.confirmed = confirmed
        self.context = context
        self.resume = resume
        self.lease = lease
        self.reserve = reserve
        self.untilOpened = untilOpened
    }

    /// Creates a request whose fields `fill` sets.
    public init(fill: (inout LockRequest) -> Void) {
        self.init()
        fill(&self)
    }
}

/// The request of ``APIOperation/release``.
public struct ReleaseRequest: OptionalArticleRequest {
    /// The revision that was saved last.
    public var revision: String?
    /// A note for the next holder.
    public var note: String?
    /// The session to which an ``exclusive`` release is limited.
    public var session: String?
    /// Whether only the claim or the place in the queue of ``session`` ends. Otherwise a release
    /// ends the member's claim, whichever program has made it.
    @DefaultFalse public var exclusive: Bool
    /// The name of the agent that makes the request; nil for a person. An agent never ends the lock
    /// of the user on its machine.
    public var agent: String?

    /// Creates a request.
    public init(
        revision: String? = nil, note: String? = nil, session: String? = nil,
        exclusive: Bool = false, agent: String? = nil
    ) {
        self.revision = revision
        self.note = note
        self.session = session
        self.exclusive = exclusive
        self.agent = agent
    }
}

extension DaemonClient {
    /// Performs an operation on an article. A refusal is returned, not thrown, so check the
    /// answer's outcome.
    public func perform<Request: ArticleRequest, Answer: Decodable>(
        _ operation: APIOperation<Request, Answer>, _ article: String, _ request: Request
    ) async throws(ClientError) -> Answer {
        try await fetch(operation, of: article, request)
    }

    /// Performs an operation on an article, with the defaults of all its fields.
    public func perform<Request: OptionalArticleRequest, Answer: Decodable>(
        _ operation: APIOperation<Request, Answer>, _ article: String
    ) async throws(ClientError) -> Answer {
        try await fetch(operation.withoutBody, of: article)
    }
}
