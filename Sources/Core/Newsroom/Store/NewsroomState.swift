public import Replication

/// A node's complete state, as a stack of layers. See Architecture.md, The core.
///
/// Each layer contains the one below, and cannot name those above. This type has no state of its
/// own: it passes each action to the layers, and their results upwards.
public struct NewsroomState: Hashable, Sendable {
    /// Sessions, lines and hand-overs, above the claims.
    public internal(set) var locking: LockLayer

    /// Creates the state of a node before its first action.
    public init(member: MemberID, newsroom: NewsroomID, at time: Time) {
        self.init(
            member: member, newsroom: newsroom, at: time, rulebook: .standard,
            retention: RetentionPolicy())
    }

    /// Creates a node with a planted bug, or one that keeps ended claims for less than a week.
    package init(
        member: MemberID, newsroom: NewsroomID, at time: Time, rulebook: Rulebook,
        retention: RetentionPolicy
    ) {
        let membership = MembershipLayer(of: newsroom, on: LocalNode(member: member, at: time))
        let log = LogLayer(on: PeerLayer(on: membership))
        locking = LockLayer(on: ClaimLayer(on: log, rulebook: rulebook, retention: retention))
    }

    // A call through one of these shortcuts can copy the whole layer, and retain each of its
    // fields. Code that runs for every packet or tick therefore spells out the path.

    /// The replica and the write gate.
    public internal(set) var log: LogLayer {
        _read { yield locking.claims.log }
        _modify { yield &locking.log }
    }

    /// Liveness, links and connectivity.
    public internal(set) var peers: PeerLayer {
        _read { yield locking.claims.log.peers }
        _modify { yield &locking.peers }
    }

    /// The facts, keys and voters.
    public internal(set) var membership: MembershipLayer {
        _read { yield locking.claims.log.peers.membership }
        _modify { yield &locking.membership }
    }

    /// This run and its clocks.
    public internal(set) var node: LocalNode {
        _read { yield locking.claims.log.peers.membership.node }
        _modify { yield &locking.node }
    }

    /// This member.
    public var member: MemberID { locking.claims.log.peers.membership.node.member }
    /// When the last action happened.
    public var now: Time { locking.claims.log.peers.membership.node.now }
    /// The monotonic time of the last action.
    public var moment: Moment { locking.claims.log.peers.membership.node.now.monotonic }
    /// The signed facts from which the roster is derived.
    public var facts: FactSet { locking.claims.log.peers.membership.facts }
    public var roster: Roster { locking.claims.log.peers.membership.facts.roster }
    public var policy: LockPolicy { locking.claims.log.peers.membership.policy }
}
