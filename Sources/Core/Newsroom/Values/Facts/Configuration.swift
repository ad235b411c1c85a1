public import Replication

/// The set of members whose acks count under the policy `quorum`, until it is replaced.
///
/// The founder's configuration is implied by the genesis. Every later one is a fact that a majority
/// of the previous voters accepted (`VoterChain`).
public struct Configuration: Hashable, Sendable, Codable {
    /// The previous configuration, or nil for the founder's.
    public let previous: FactID?
    /// The voters, sorted.
    public let voters: [MemberID]
    /// The claims that may be certified under an earlier configuration and have not ended, sorted
    /// by article. They bind every voter like its own promises.
    public let open: [OpenClaim]
    /// The boundary between configurations. Claims certified by earlier configurations have stamps
    /// and terms at or below it, and claims certified by this one have both above it.
    public let floor: LamportStamp

    public init(
        previous: FactID?, voters: [MemberID], open: [OpenClaim] = [], floor: LamportStamp = .zero
    ) {
        self.previous = previous
        self.voters = voters
        self.open = open
        self.floor = floor
    }

    public func includes(_ member: MemberID) -> Bool { voters.contains(member) }

    /// The number of voters that form a majority.
    public var majority: Int { voters.count / 2 + 1 }

    /// Returns whether `members` includes a majority of the voters.
    public func hasMajority(in members: Set<MemberID>) -> Bool {
        voters.count { members.contains($0) } >= majority
    }

    /// Returns whether a claim's stamp and term are above those of all claims that earlier
    /// configurations certified.
    package func isAboveFloor(_ claim: Claim) -> Bool {
        claim.id.lamport > floor && claim.term.number > floor.value
    }

    package func open(for article: ArticleID) -> [StampID] {
        open.filter { $0.article == article }.map(\.claim)
    }
}

/// A claim that may be certified, and that its owner is not known to have ended.
public struct OpenClaim: Hashable, Sendable, Codable, Comparable {
    public let article: ArticleID
    public let claim: StampID

    public init(article: ArticleID, claim: StampID) {
        self.article = article
        self.claim = claim
    }

    /// The approximate size in a fact, in bytes.
    package var size: Int { article.description.utf8.count + 56 }

    /// Orders by article, then by claim.
    public static func < (left: OpenClaim, right: OpenClaim) -> Bool {
        (left.article, left.claim) < (right.article, right.claim)
    }
}
