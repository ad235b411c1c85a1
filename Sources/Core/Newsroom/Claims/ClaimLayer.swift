internal import Replication

/// The lock protocol, which answers who holds an article, and whether she may save it.
///
/// It has the state of both policies, because a newcomer does not know her newsroom's policy yet.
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
