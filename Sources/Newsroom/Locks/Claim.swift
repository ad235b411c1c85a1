public import Replication

/// A certified claim that its claimant released and then replaced by a pending one: it goes on to
/// decide, or a claim that it took the article over from would again.
public struct PastClaim: Hashable, Sendable, Codable {
    /// Its stamp.
    public let lamport: LamportStamp
    /// Its term.
    public let term: Term

    /// A past claim by its parts.
    public init(lamport: LamportStamp, term: Term) {
        self.lamport = lamport
        self.term = term
    }
}

/// A member's signed wish to edit an article.
public struct Claim: Hashable, Sendable, Codable {
    /// Whether the member still wants it.
    public enum Status: Hashable, Sendable, Codable {
        /// It does.
        case held
        /// It gave the article up; the claim stays as a tombstone so that its term is remembered.
        case released
    }

    /// How a claim ended that its editor did not give up.
    public struct Loss: Hashable, Sendable, Codable {
        /// Nil for a reason that only a later version knows.
        public let reason: LossReason?
        /// When the claimant learned of it, by its wall clock.
        public let at: WallTime
        /// The `since` of the claim that won, which identifies its tenure; nil if none did.
        public let winnerSince: WallTime?

        /// Creates a loss.
        public init(reason: LossReason?, at: WallTime, winnerSince: WallTime?) {
            self.reason = reason
            self.at = at
            self.winnerSince = winnerSince
        }
    }

    /// What is claimed.
    public let article: ArticleID
    /// The claim's id: its stamp is the fencing token, its member the claimant.
    public let id: StampID
    /// The tenure that it begins.
    public let term: Term
    /// The claims that it takes over from, by name; at most `NewsroomLimits.supersedes`.
    public let supersedes: [StampID]
    /// Whether it still stands.
    public var status: Status
    /// Whether a majority has acknowledged it, by its claimant's word (policy `advisory`).
    public var isEstablished = false
    /// The acks of a majority, which establish it under the policy `quorum`; those of `past` while
    /// there is one.
    public var certificate: Certificate?
    /// The claimant's last certified claim of the article, which this one replaces while it has no
    /// certificate of its own (policy `quorum`).
    public var past: PastClaim?
    /// Whom its claimant left the article to, if it was released to somebody.
    public var offer: Offer?
    /// The article's desk, such as `sports`.
    public let desk: Text?
    /// The article's title.
    public let title: Text?
    /// A word for colleagues.
    public let note: Text?
    /// When the claimant got the article, by its wall clock.
    public let since: WallTime
    /// Why it took the article over, for whoever had it.
    public let reason: Text?
    /// The program that claims, such as a linter; nil for a person.
    public let agent: Text?
    /// The last known save of the article: an earlier holder's, or one under this claim.
    public var revision: Revision?
    /// Whether its tenure began by taking the article from a holder who may have been at work. Any
    /// other claimant knew of none, and whoever was at work all the same keeps the article.
    public let isTakeover: Bool
    /// JSON that the claimant's application attached. The core never reads it.
    public var context: [UInt8]?
    /// Set once the claim is lost. Daemons before 0.4.0 leave it out.
    public var loss: Loss?
    /// The state of the holder's text; nil if it is unknown.
    public var changes: Changes?
    /// The yield requests up to this stamp have ended without a save.
    public var yielded: LamportStamp?
    /// How the tenure before this one ended, as far as that is worth reporting.
    public var handover: Handover?
    /// Of a released claim: a note for the next holder.
    public var handoverNote: Text?
    /// True if the take-over undoes its claimant's loss.
    public var takesBack: Bool?

    /// A claim by all its parts.
    public init(
        article: ArticleID, id: StampID, term: Term, supersedes: [StampID] = [],
        status: Status = .held, certificate: Certificate? = nil, past: PastClaim? = nil,
        offer: Offer? = nil, desk: Text? = nil, title: Text? = nil, note: Text? = nil,
        since: WallTime = .unknown, reason: Text? = nil, agent: Text? = nil,
        revision: Revision? = nil, isTakeover: Bool = false
    ) {
        self.article = article
        self.id = id
        self.term = term
        self.supersedes = supersedes
        self.status = status
        self.certificate = certificate
        self.past = past
        self.offer = offer
        self.desk = desk
        self.title = title
        self.note = note
        self.since = since
        self.reason = reason
        self.agent = agent
        self.revision = revision
        self.isTakeover = isTakeover
    }

    /// Who claims.
    public var member: MemberID { id.member }

    /// The claim that the certificate is of: this one, or its past one as its claimant left it.
    public var certified: Claim {
        guard let past else { return self }
        return Claim(
            article: article, id: StampID(lamport: past.lamport, member: member), term: past.term,
            supersedes: supersedes, status: .released, certificate: certificate, desk: desk,
            title: title, agent: agent, revision: revision, isTakeover: isTakeover)
    }

    /// Whether the claimant still wants the article.
    public var isHeld: Bool { status == .held }
}
