/// The rule by which a claim holds its article.
public typealias DecidingRule = Word<Explanation>

extension DecidingRule {
    /// No other claim was in the way.
    public static var unopposed: Self { named() }
    /// It took the article over.
    public static var takeover: Self { named() }
    /// Its term is above the others'.
    public static var highestTerm: Self { named() }
    /// Of simultaneous claims, a majority had acknowledged it.
    public static var established: Self { named() }
    /// Of simultaneous claims, it has the lowest Lamport stamp.
    public static var lowestStamp: Self { named() }
    /// Of simultaneous claims with one stamp, its member has the lowest id.
    public static var lowestMember: Self { named() }
    /// A majority of the voters certified it (policy `quorum`).
    public static var majority: Self { named() }
}

/// Who holds an article and why, and whether this machine may save it.
public struct Explanation: Codable, Hashable, Sendable {
    /// A claim that lost to the holder's.
    public struct LostClaim: Codable, Hashable, Sendable {
        /// Who made it.
        public let holder: Holder
        /// Its id.
        public let claim: String
        /// Its term.
        public let term: UInt64
        /// Why it lost; nil until its member reports that, and from daemons before 0.4.0.
        public let reason: LossReason?

        /// Creates a lost claim.
        public init(holder: Holder, claim: String, term: UInt64, reason: LossReason?) {
            self.holder = holder
            self.claim = claim
            self.term = term
            self.reason = reason
        }
    }

    /// The article's id.
    public let article: String
    /// The explanation, each sentence without capital and period.
    public let sentences: [String]
    /// The lock; nil if the article is free.
    public let lock: Lock?
    /// The rule that decided; nil if the article is free.
    public let rule: DecidingRule?
    /// The claims that lost.
    public let lost: [LostClaim]
    /// The answer to a check by this machine.
    public let check: CheckOutcome
    /// Whether this machine may save.
    public let maySave: Bool

    /// Creates an explanation.
    public init(
        article: String, sentences: [String], lock: Lock?, rule: DecidingRule?, lost: [LostClaim],
        check: CheckOutcome
    ) {
        self.article = article
        self.sentences = sentences.map(\.withoutControls)
        self.lock = lock
        self.rule = rule
        self.lost = lost
        self.check = check
        maySave = check == .current
    }
}

extension DaemonClient {
    /// `GET /v1/locks/{article}/why`.
    public func explain(_ article: String) async throws(ClientError) -> Explanation {
        try await ask("/v1/locks/\(PathSegment.encode(article))/why")
    }
}
