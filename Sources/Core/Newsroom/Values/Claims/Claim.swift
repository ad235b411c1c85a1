public import Replication

/// A certified claim that its claimant released and then replaced with a pending claim. It
/// continues to decide the article; otherwise a claim that it superseded would decide again.
public struct PastClaim: Hashable, Sendable, Codable {
    public let lamport: LamportStamp
    public let term: Term

    public init(lamport: LamportStamp, term: Term) {
        self.lamport = lamport
        self.term = term
    }
}

/// A member's signed request to hold an article.
public struct Claim: Hashable, Sendable, Codable, HasClaimMetadata {
    public enum Status: Hashable, Sendable, Codable {
        /// The member still wants the article.
        case held
        /// The member has released the article. The claim stays as a tombstone to preserve its
        /// term.
        case released
    }

    /// The details of a claim that ended without its editor releasing it.
    public struct Loss: Hashable, Sendable, Codable {
        /// The reason; nil if only a later version of Byline knows it.
        public let reason: LossReason?
        /// When the claimant learned of the loss, by its wall clock.
        public let at: WallTime
        /// The `since` of the winning claim, which identifies its tenure; nil if no claim won.
        public let winnerSince: WallTime?

        public init(reason: LossReason?, at: WallTime, winnerSince: WallTime?) {
            self.reason = reason
            self.at = at
            self.winnerSince = winnerSince
        }
    }

    public let article: ArticleID
    /// The claim's id. Its stamp is the fencing token, and its member is the claimant.
    public let id: StampID
    /// The term that the claim begins.
    public let term: Term
    /// The ids of the claims that this claim supersedes; at most `NewsroomLimits.supersedes`.
    public let supersedes: [StampID]
    public var status: Status
    /// Whether the claimant reports that a majority has acknowledged it (`advisory` policy).
    public var isEstablished = false
    /// The majority's acks that establish the claim under the `quorum` policy. While `past` is set,
    /// they certify `past` instead.
    public var certificate: Certificate?
    /// The claimant's last certified claim of the article, carried until this claim has its own
    /// certificate (`quorum` policy).
    public var past: PastClaim?
    /// The next holder, if the release named one.
    public var offer: Offer?
    /// What colleagues are told about the claim.
    public package(set) var metadata: ClaimMetadata
    /// When the claimant got the article, by its wall clock then. It identifies the tenure.
    public let since: WallTime
    /// How far the claimant's clock has been set forward since.
    public var clockCorrection: Span?
    /// The reason for a take-over, shown to the previous holder.
    public let reason: Text?
    /// The last known save of the article, by an earlier holder or under this claim.
    public var revision: Revision?
    /// Whether the tenure began by taking the article from a holder who may have been active. Any
    /// other claim assumes that there is no active holder; if there is one, that holder keeps the
    /// article.
    public let isTakeover: Bool
    /// JSON that the claimant's application attached. It has been checked where it entered this
    /// daemon, and the core never reads it.
    public var context: [UInt8]?
    /// Set once the claim is lost. The protocol lets a claimant omit it.
    public var loss: Loss?
    /// The state of the holder's text; nil if it is unknown.
    public var changes: Changes?
    /// Yield requests up to this stamp have ended without a save.
    public var yielded: LamportStamp?
    /// How the previous tenure ended, if that is worth reporting.
    public var handover: Handover?
    /// A note for the next holder, set on release.
    public var handoverNote: Text?
    /// True if the take-over undoes its claimant's loss.
    public var takesBack = false
    /// When the claim was released, by its claimant's wall clock. It is nil while the claim is
    /// held, and if the release does not give a time.
    public var releasedAt: WallTime?
    /// True if the claim was made while its claimant was cut off. The claimant removes the mark
    /// once it has been connected or alone for a while without a rival.
    public var wasCutOff = false
    /// True for a reserved lock, and for a file that was claimed by hand, in which its editor may
    /// be typing unseen. It matters only while the holder is offline: see `isLeftByHand`.
    public var isByHand = false
    /// True if the lock stays with its holder while the holder is offline.
    public var isReserved = false
    /// True for the release of a reserved lock. It reserves nothing, but lets a take-back or the
    /// recipient of a hand-over continue the reservation.
    public var wasReserved = false
    /// How its tenure began. It is nil under `quorum`, and if the claim was sent or stored without
    /// one.
    public var tenure: Tenure?

    public init(
        article: ArticleID, id: StampID, term: Term, supersedes: [StampID] = [],
        status: Status = .held, certificate: Certificate? = nil, past: PastClaim? = nil,
        offer: Offer? = nil, metadata: ClaimMetadata = ClaimMetadata(),
        since: WallTime = .unknown, reason: Text? = nil,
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
        self.since = since
        self.reason = reason
        self.revision = revision
        self.isTakeover = isTakeover
        self.metadata = metadata
    }

    /// When the claimant got the article, by its wall clock as it is now.
    public var began: WallTime { clockCorrection.map(since.deadline) ?? since }

    /// The claimant.
    public var member: MemberID { id.member }

    /// The claim that the certificate covers: `past`, as a released claim, if it is set, and
    /// otherwise this claim.
    public var certified: Claim {
        guard let past else { return self }
        var metadata = metadata
        metadata.note = nil
        return Claim(
            article: article, id: StampID(lamport: past.lamport, member: member), term: past.term,
            supersedes: supersedes, status: .released, certificate: certificate, metadata: metadata,
            revision: revision, isTakeover: isTakeover)
    }

    /// Whether the claimant still wants the article.
    public var isHeld: Bool { status == .held }

    /// Returns the claim as released. Under `quorum` it keeps its certificate and still decides.
    /// Otherwise a claim that it superseded would decide again.
    package func released(at time: WallTime) -> Claim {
        var released = self
        released.status = .released
        released.releasedAt = time == .unknown ? nil : time
        released.context = nil
        released.isByHand = false
        released.wasReserved = isReserved || wasReserved
        released.isReserved = false
        released.isEstablished = false
        return released
    }

    /// What remains of a release after the horizon: its rank and revision, but nothing for the next
    /// holder.
    package var expired: Claim {
        var bare = withoutHandover
        bare.metadata = ClaimMetadata(agent: metadata.agent)
        return bare
    }

    /// The claim without anything for the next holder.
    package var withoutHandover: Claim {
        var bare = self
        bare.offer = nil
        bare.changes = nil
        bare.handover = nil
        bare.handoverNote = nil
        return bare
    }
}
