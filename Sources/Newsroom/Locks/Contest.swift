public import Replication

/// All claims of one article that this node holds, and the one that decides.
public struct Contest: Hashable, Sendable {
    /// Each member's newest claim.
    public private(set) var contenders: [MemberID: Contender] = [:]
    /// The claim that decides the article; held or released.
    public private(set) var deciding: Contender?
    /// The claims that wait for the acks of a majority, the one that goes before the others first.
    public private(set) var pending: [Claim] = []

    /// The deciding claim while it is held: the lock.
    public var lock: Contender? { deciding.flatMap { $0.claim.isHeld ? $0 : nil } }

    /// The highest term among the claims.
    public var highestTerm: Term {
        // order-free: a maximum
        contenders.values.map(\.claim.term).max() ?? .zero
    }

    /// Replaces a member's claim, or removes it.
    public mutating func set(_ member: MemberID, to contender: Contender?, under rules: LockRules) {
        contenders[member] = contender
        let all = Array(contenders.values)  // order-free: a minimum, and sorted claims
        deciding = rules.deciding(all)
        pending = rules.pending(all)
    }
}

/// The acks heard for a pending claim (policy `quorum`).
public struct AckTally: Hashable, Sendable {
    /// The claim.
    public let claim: StampID
    /// The newest ack of each member.
    public var acks: [MemberID: Ack] = [:]
    /// Who refused, since the claim was last written: each refusal is relayed once.
    var refusers: Set<MemberID> = []
}
