/// The body of `POST /v1/batch/claim` and `/v1/batch/release`: all of the articles, or none.
public struct BatchRequest: Codable, Hashable, Sendable {
    /// The articles; 1 to 16.
    public var articles: [String]
    /// The desk of each claim.
    public var desk: String?
    /// The note of each claim, or a note for each next holder.
    public var note: String?
    /// The session that the claims end with.
    public var session: String?
    /// The program that claims by itself; nil for a person.
    public var agent: String?
    /// Claim although this daemon is cut off.
    public var offline: Bool?

    /// Creates a request.
    public init(_ articles: [String], fill: (inout BatchRequest) -> Void = { _ in }) {
        self.articles = articles
        fill(&self)
    }
}

/// The answer to a ``BatchRequest``.
public struct BatchAnswer: StatusReply {
    /// `held`, `pending` or `released` for all articles, or `refused`.
    public let outcome: Outcome
    /// The outcome as a sentence, without capital and period.
    public let text: String
    /// One answer for each article, with ``LockAnswer/article``. After a refusal, one for each
    /// article that is in the way.
    public let answers: [LockAnswer]

    /// Creates an answer.
    public init(_ outcome: Outcome, _ text: String, answers: [LockAnswer]) {
        self.outcome = outcome
        self.text = text.withoutControls
        self.answers = answers
    }

    /// 200 on success, 202 while a claim is pending, else 409.
    public var status: Int { outcome.isSuccess ? 200 : outcome.isOpen ? 202 : 409 }
}

extension DaemonClient {
    /// `POST /v1/batch/claim`. A refusal is an answer, not an error.
    public func claimAll(_ request: BatchRequest) async throws(ClientError) -> BatchAnswer {
        try await ask("/v1/batch/claim", request)
    }

    /// `POST /v1/batch/release`. A refusal is an answer, not an error.
    public func releaseAll(_ request: BatchRequest) async throws(ClientError) -> BatchAnswer {
        try await ask("/v1/batch/release", request)
    }
}
