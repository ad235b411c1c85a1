public import Replication

/// The parameters of a claim request, other than the article.
public struct ClaimDetails: Hashable, Sendable, Codable, HasClaimMetadata {
    /// What colleagues are told about the claim.
    public var metadata: ClaimMetadata
    /// The open session with which the claim ends; nil for a claim outside a session.
    public var session: SessionID?
    /// The reason for a take-over.
    public var reason: Text?
    /// The holder from whom the caller has confirmed the take-over; nil for any holder.
    public var from: MemberID?
    /// When a wait in line ends; nil for no time limit.
    public var waitDeadline: WallTime?
    /// True if the wait takes the place of this editor's ask, which then ends with it.
    package var continuesAsk = false
    /// The base revision of the claimant's text.
    public var revision: Text?
    /// A token that the claim must exceed, because an external store has already seen it.
    public var above: LamportStamp?
    /// True if a person has just requested this claim in a session.
    public var isExplicit = false
    /// JSON that the application attaches to the claim.
    public var context: [UInt8]?
    /// The session's earlier claim. The request is refused if another tenure has begun since.
    public var resumes: StampID?
    /// The time after which the session's claim ends, whether or not the session is connected.
    public var lease: Span?
    /// True if a take-over does not let the holder save first.
    public var skipsYield = false
    /// True if a take-over undoes a recent loss.
    public var takesBack = false
    /// True if the request neither opens the article nor claims it by hand. It leaves the lifetime
    /// of a held lock as it is.
    public var isUntilOpened = false
    /// True if the lock is to stay with this member while its machine is off.
    public var reserves = false
    /// The holder whose yield this take-over has already waited for.
    package var yieldedBy: MemberID?
    /// Whether the article is taken from a holder who may be active.
    package var isTakeover = false

    public init(
        metadata: ClaimMetadata = ClaimMetadata(), session: SessionID? = nil,
        reason: Text? = nil, from: MemberID? = nil
    ) {
        self.session = session
        self.reason = reason
        self.from = from
        self.metadata = metadata
    }

    /// The lifetime that the request asks for.
    package var lifetime: Lifetime {
        if reserves { return .untilReleased }
        return isUntilOpened ? .untilOpened : session == nil ? .untilReleased : .whileOpen
    }

    package init(of claim: Claim) {
        self.init(metadata: claim.metadata, reason: claim.reason)
        isTakeover = claim.isTakeover
        context = claim.context
    }
}
