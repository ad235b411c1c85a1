public import Replication

/// What a claim says besides the article.
public struct ClaimDetails: Hashable, Sendable, Codable {
    /// The article's desk.
    public var desk: Text?
    /// The article's title.
    public var title: Text?
    /// A word for colleagues.
    public var note: Text?
    /// The session that it ends with, which must be open; nil for a claim of the daemon.
    public var session: SessionID?
    /// Why the article is taken over.
    public var reason: Text?
    /// Whom the asker knows to hold it, and has confirmed to take it from; nil for anybody.
    public var from: MemberID?
    /// The program that asks; nil for a person, or for the session's program.
    public var agent: Text?
    /// When a wait in line ends; nil for no time limit.
    public var waitDeadline: WallTime?
    /// The revision that the claimant's text was made from.
    public var revision: Text?
    /// A token that the claim must exceed, because a store has seen it.
    public var above: LamportStamp?
    /// True if a person has just asked for this claim of a session.
    public var isExplicit: Bool?
    /// JSON that the application attaches to the claim.
    public var context: [UInt8]?
    /// The session's earlier claim. The request is refused if another tenure has begun since.
    public var resumes: StampID?
    /// True if a take-over does not let the holder save first.
    public var skipsYield: Bool?
    /// True if a take-over undoes a recent loss.
    public var takesBack: Bool?
    /// The holder for whose yield a take-over has waited already.
    var yieldedBy: MemberID?
    /// The article is taken from a holder who may be at work.
    var isTakeover = false

    /// All are optional.
    public init(
        desk: Text? = nil, title: Text? = nil, note: Text? = nil, session: SessionID? = nil,
        reason: Text? = nil, from: MemberID? = nil, agent: Text? = nil
    ) {
        self.desk = desk
        self.title = title
        self.note = note
        self.session = session
        self.reason = reason
        self.from = from
        self.agent = agent
    }

    init(of claim: Claim) {
        self.init(
            desk: claim.desk, title: claim.title, note: claim.note, reason: claim.reason,
            agent: claim.agent)
        isTakeover = claim.isTakeover
        context = claim.context
    }
}
