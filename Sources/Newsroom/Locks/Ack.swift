public import Replication

/// A member's signed promise to a claim, one a term, under the policy `quorum`; see ``PlainAck``.
public struct Ack: Hashable, Sendable, Codable {
    /// Who acknowledges.
    public let member: MemberID
    /// The article.
    public let article: ArticleID
    /// The claim's term.
    public let term: Term
    /// The claim.
    public let claim: StampID
    /// The SHA-256 digest of the roster that the member knew; under the policy `quorum`, the id of
    /// the configuration under which it voted.
    public let rosterDigest: Bytes32
    /// How many members that roster or configuration had.
    public let rosterSize: Int
    /// The signed bytes.
    public let statement: SignedStatement
    /// The 32-byte newsroom id that an ack of format 1 signs; nil for any other.
    public var format1Newsroom: Bytes32?

    /// An ack by all its parts.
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

    /// Whether this is an ack of exactly that claim.
    public func acknowledges(_ claim: Claim) -> Bool {
        self.claim == claim.id && article == claim.article && term == claim.term
    }
}

/// The acks of a majority for one claim, as its claimant gathered them.
public struct Certificate: Hashable, Sendable, Codable {
    /// At most one ack a member, by member, all of one claim and of one roster digest.
    public let acks: [Ack]

    /// A certificate of these acks; the first names the roster that they all must name to count.
    public init(_ acks: [Ack]) { self.acks = acks }

    /// Whether these acks are a majority of the roster that they were given under.
    ///
    /// The roster is the one that the acks name, not the one known here: whether a claim is
    /// established may not flip because somebody joined later. Acks of keys outside
    /// `members` (removed since) do not count.
    public func establishes(_ claim: Claim, among members: some Collection<MemberID>) -> Bool {
        majority(for: claim, among: members).contains(claim.member)
    }

    /// The same, whoever claims: under the policy `quorum` a newcomer may, and does not vote yet.
    func hasMajority(for claim: Claim, among members: some Collection<MemberID>) -> Bool {
        !majority(for: claim, among: members).isEmpty
    }

    /// Who acknowledged a claim, if these are a majority; else nobody.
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
