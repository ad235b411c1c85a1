/// The body of `POST /v1/batch/claim`, which claims all of the articles or none.
public struct BatchRequest: Codable, Hashable, Sendable {
    /// The articles; 1 to 16.
    public var articles: [String]
    /// The desk of each claim.
    public var desk: String?
    /// The note of each claim.
    public var note: String?
    /// The session that the claims belong to. They end when it ends.
    public var session: String?
    /// The name of the agent that makes the request; nil for a person.
    public var agent: String?
    /// Whether to claim although the daemon is cut off.
    @DefaultFalse public var offline: Bool

    /// Creates a request.
    public init(
        _ articles: [String], desk: String? = nil, note: String? = nil, session: String? = nil,
        agent: String? = nil, offline: Bool = false
    ) {
        self.articles = articles
        self.desk = desk
        self.note = note
        self.session = session
        self.agent = agent
        self.offline = offline
    }

    /// Creates a request whose other fields `fill` sets.
    public init(_ articles: [String], fill: (inout BatchRequest) -> Void) {
        self.init(articles)
        fill(&self)
    }
}

/// The body of `POST /v1/batch/release`, which releases all of the articles or none.
public struct BatchReleaseRequest: Codable, Hashable, Sendable {
    /// The articles; 1 to 16.
    public var articles: [String]
    /// A note for each next holder.
    public var note: String?
    /// See ``ReleaseRequest/agent``.
    public var agent: String?

    /// Creates a request.
    public init(_ articles: [String], note: String? = nil, agent: String? = nil) {
        self.articles = articles
        self.note = note
        self.agent = agent
    }
}

/// The response to a ``BatchRequest`` or a ``BatchReleaseRequest``.
public struct BatchAnswer: StatusReply {
    /// `held`, `pending` or `released` for all articles, or `refused`.
    public let outcome: Outcome
    /// The outcome as a sentence, without initial capital or final period.
    public let text: String
    /// One response for each article, with ``LockAnswer/article`` set. After a refusal, one for
    /// each article that caused it.
    public let answers: [LockAnswer]

    /// Creates a response.
    public init(_ outcome: Outcome, _ text: String, answers: [LockAnswer]) {
        self.outcome = outcome
        self.text = text.withoutControls
        self.answers = answers
    }

    /// The HTTP status: 200 on success, 202 while a claim is pending, otherwise 409.
    public var status: Int { outcome.isSuccess ? 200 : outcome.isOpen ? 202 : 409 }
}

extension DaemonClient {
    /// Claims all of the articles or none (`POST /v1/batch/claim`). A refusal is returned, not
    /// thrown.
    public func claimAll(_ request: BatchRequest) async throws(ClientError) -> BatchAnswer {
        try await fetch(.claimAll, request)
    }

    /// Releases all of the articles or none (`POST /v1/batch/release`). A refusal is returned, not
    /// thrown.
    public func releaseAll(_ request: BatchReleaseRequest) async throws(ClientError) -> BatchAnswer
    {
        try await fetch(.releaseAll, request)
    }
}
