public import Replication

/// A member's signed acknowledgement of a claim under the `quorum` policy. It is a promise, and a
/// member gives one per term. See also ``PlainAck``.
public struct Ack: Hashable, Sendable, Codable {
    public let member: MemberID
    public let article: ArticleID
    public let term: Term
    public let claim: StampID
    /// The SHA-256 digest of the roster known to the member. Under the `quorum` policy, the id of
    /// the voter configuration under which it voted.
    public let rosterDigest: Bytes32
    /// The number of members in that roster or configuration.
    public let rosterSize: Int
    /// The signed bytes.
    public let statement: SignedStatement
    /// The 32-byte newsroom id that a format 1 ack signs; nil for other formats.
    public var format1Newsroom: Bytes32?

    public init(
        member: MemberID, article: ArticleID, term: Term, claim: StampID, rosterDigest: Bytes32,
        rosterSize: Int, statement: SignedStatement
    ) {
        self.member = member
        self.article = article
        self.term = term
        self.claim = claim
        self.rosterDigest = rosterDigest
        self.rosterSize = rosterSize
        self.statement = statement
    }

    /// Returns whether this ack matches the claim's id, article and term.
    public func acknowledges(_ claim: Claim) -> Bool {
        self.claim == claim.id && article == claim.article && term == claim.term
    }
}

/// The acks of a majority for one claim, collected by its claimant.
public struct Certificate: Hashable, Sendable, Codable {
    /// The acks, sorted by member, at most one each. All have the same claim and roster digest.
    public let acks: [Ack]

    /// Creates a certificate. Only acks that name the same roster as the first ack count.
    public init(_ acks: [Ack]) { self.acks = acks }

    /// Returns whether the acks include the claimant's and form a majority of their roster.
    ///
    /// The roster is the one that the acks name, not this node's, so that a later join cannot
    /// change whether a claim is established. Acks from keys outside `members` (removed since) do
    /// not count.
    public func establishes(_ claim: Claim, among members: some Collection<MemberID>) -> Bool {
        majority(for: claim, among: members).contains(claim.member)
    }

    /// Like `establishes`, but does not require the claimant's own ack: under the `quorum` policy a
    /// newcomer can claim before it is a voter.
    func hasMajority(for claim: Claim, among members: some Collection<MemberID>) -> Bool {
        !majority(for: claim, among: members).isEmpty
    }

    /// Returns the members that acknowledged the claim, or an empty set if they are no majority.
    private func majority(
        for claim: Claim, among members: some Collection<MemberID>
    ) -> Set<MemberID> {
        guard let first = acks.first else { return [] }
        var counted: Set<MemberID> = []
        for ack in acks
        where ack.acknowledges(claim) && ack.rosterDigest == first.rosterDigest
            && ack.rosterSize == first.rosterSize && members.contains(ack.member)
        {
            counted.insert(ack.member)
        }
        return counted.count * 2 > first.rosterSize && first.rosterSize > 0 ? counted : []
    }
}
