internal import Replication

/// The lock protocol, which answers who holds an article, and whether she may save it.
///
/// Each member publishes its own claim of an article, and every node ranks the claims alike.
///
/// - A *term* counts an article's claims. A new claim's term is one above the highest that its
///   claimant knows of, so claims that are made without knowledge of each other can share a term.
/// - A *stamp* is the claimant's Lamport clock at the claim. It is also the fencing token: a store
///   that has seen one token refuses saves with a lower one.
/// - An *ack* is a member's stored promise to support one claim of an article in a term, and no
///   other. Once a majority has acknowledged a claim, its claimant marks it as *established*.
///
/// Under the `advisory` policy, a claim is held at once. The highest term decides, then an
/// established claim, then the lowest stamp, then the lowest member id. If the deciding claim is
/// released, the article is free. For example, in a connected newsroom of five:
///
/// 1. Ada and Grace claim a new article at the same moment. Both claims have term 1, Ada's with the
///    stamp 41 and Grace's with 43. Each editor holds the article, and acknowledges her own claim.
/// 2. The claims cross before either has three acks. Neither is established, so Ada's lower stamp
///    decides on every node that has both. A member who has acknowledged Grace's claim cannot
///    acknowledge Ada's in this term.
/// 3. Ada's claim is *contested* while Grace's is held, for at most 5 seconds. Meanwhile her node
///    neither renews nor establishes it. Grace's node releases her claim, and reports the lost tie.
/// 4. A store may have seen Grace's token 43, and would refuse Ada's 41. So Ada's node *renews*: it
///    claims again in term 2, with a stamp above 43.
/// 5. In the new term, every member can acknowledge Ada's claim. With three acks, including her
///    own, it is established.
///
/// Had Grace collected three acks before she heard of Ada's claim, hers would have been
/// established, and would have won despite its higher stamp. ``AdvisoryPolicy`` has the rest.
///
/// Under `quorum`, a claim is pending, and protects nothing, until it carries the signed acks of a
/// majority of the voters. The layer has the state of both policies, because a newcomer does not
/// know her newsroom's policy yet. See Protocol.md, Advisory policy and Quorum policy.
public struct ClaimLayer: Hashable, Sendable {
    /// The layer below.
    public package(set) var log: LogLayer
    public internal(set) var lockTable = LockTable()
    package internal(set) var promises = Promises()
    package internal(set) var advisoryAcks = AdvisoryAcks()
    var rounds = QuorumRounds()
    var tombstones: Tombstones
    /// The notices that this member's editor has not seen yet.
    public internal(set) var inbox = Inbox()
    /// When to repeat relayed acks.
    var ackRetries = AckRetries()
    var rivalries = Rivalries()
    var overlaps = Overlaps()
    var cutOffTies = CutOffTies()
    /// What this node may have missed while it was away.
    var verification = ClaimVerification()
    /// The latest saves of every article, and the revisions that this member's editor works from.
    var revisions = RevisionState()
    /// What the layer above has not followed yet.
    package internal(set) var events: [ClaimEvent] = []
    private let rulebook: Rulebook

    package init(on log: LogLayer, rulebook: Rulebook, retention: RetentionPolicy) {
        self.log = log
        self.rulebook = rulebook
        tombstones = Tombstones(limits: retention)
    }

    var peers: PeerLayer {
        _read { yield log.peers }
        _modify { yield &log.peers }
    }

    var membership: MembershipLayer {
        _read { yield log.peers.membership }
        _modify { yield &log.peers.membership }
    }

    var node: LocalNode {
        _read { yield log.peers.membership.node }
        _modify { yield &log.peers.membership.node }
    }

    var member: MemberID { log.peers.membership.node.member }
    var now: Time { log.peers.membership.node.now }
    var moment: Moment { log.peers.membership.node.now.monotonic }
    var facts: FactSet { log.peers.membership.facts }
    var roster: Roster { log.peers.membership.facts.roster }
    var policy: LockPolicy { log.peers.membership.policy }
    var needsMajority: Bool { policy == .quorum }

    package var rules: LockRules { rulebook.lockRules(of: policy) }

    /// The first part whose invariant does not hold. Only the simulator asks, because it is slow.
    package var brokenPart: String? {
        if !lockTable.isValid { return "LockTable" }
        if !promises.isValid { return "Promises" }
        if !advisoryAcks.isValid(in: lockTable) { return "AdvisoryAcks" }
        if !rounds.isValid(in: lockTable, of: member) { return "QuorumRounds" }
        return tombstones.isValid(in: lockTable, of: member) ? nil : "Tombstones"
    }

    package mutating func takeEvents() -> [ClaimEvent] { exchange(&events, with: []) }
}
