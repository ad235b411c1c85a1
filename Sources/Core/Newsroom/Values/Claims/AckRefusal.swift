public import Replication

/// A voter's refusal to acknowledge a pending claim, with the information that the claimant needs
/// to retry. It is unsigned, because a forgery causes at most one unnecessary new claim.
public struct AckRefusal: Hashable, Sendable, Codable {
    public let member: MemberID
    public let article: ArticleID
    public let claim: StampID
    public let conflicts: VoteConflicts
    /// The highest term that the member has promised.
    public let term: Term
    /// The member's Lamport clock, which is above every stamp that it has promised.
    public let lamport: LamportStamp
    /// The article's claims in the member's replica; at most `NewsroomLimits.refusalEntries`.
    public let entries: [NewsroomEntry]

    private enum CodingKeys: String, CodingKey {
        case member, article, claim, term, lamport, entries
        case conflicts = "obstacles"
    }

    public init(
        member: MemberID, article: ArticleID, claim: StampID, conflicts: VoteConflicts, term: Term,
        lamport: LamportStamp, entries: [NewsroomEntry]
    ) {
        self.member = member
        self.article = article
        self.claim = claim
        self.conflicts = conflicts
        self.term = term
        self.lamport = lamport
        self.entries = entries
    }

    /// Returns a copy with only the first `count` entries.
    public func keeping(_ count: Int) -> AckRefusal {
        AckRefusal(
            member: member, article: article, claim: claim, conflicts: conflicts, term: term,
            lamport: lamport, entries: Array(entries.prefix(count)))
    }
}
