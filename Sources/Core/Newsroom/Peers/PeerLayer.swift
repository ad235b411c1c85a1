public import Replication

/// The second layer: who is alive, the links, and whether this node is cut off.
public struct PeerLayer: Hashable, Sendable {
    /// The layer below.
    public package(set) var membership: MembershipLayer
    /// This node's view of which members are present.
    public internal(set) var detector: FailureDetector
    /// The links that are up, and the addresses to dial.
    public internal(set) var linkTable = LinkTable()
    /// How the other members' beacons arrive.
    var pathTable = PathTable()
    /// The probes of members that peers have reported as crashed.
    var downProbes = DownProbes()
    var recentCrashes: [MemberID: Crash] = [:]
    /// Whether this node is connected, alone or cut off.
    var monitor: ConnectivityMonitor
    var whereabouts = Whereabouts()
    /// The editor's other machines that have linked this one in return.
    var linkedMachines: [MemberID] = []
    /// The other machines that have the editor's name. A name proves nothing, so it grants no right
    /// to a lock. It only keeps these machines from counting as colleagues.
    var namesakes: [MemberID] = []
    /// Whether a machine announces a move to a new newsroom that the editor has not dismissed.
    public package(set) var isMoveAnnounced = false
    /// The instances of this member's key, and the keys that are in use on two machines.
    public internal(set) var duplicateWatch = DuplicateWatch()
    var beacons: BeaconSchedule
    /// The members whose daemons sent a format 1 hello and have not been heard since.
    var format1Peers: Set<MemberID> = []

    package init(on membership: MembershipLayer) {
        let node = membership.node
        self.membership = membership
        detector = FailureDetector(of: node.member, at: node.started)
        monitor = ConnectivityMonitor(at: node.started)
        beacons = BeaconSchedule(at: node.started)
    }

    var node: LocalNode {
        _read { yield membership.node }
        _modify { yield &membership.node }
    }

    var member: MemberID { membership.node.member }
    var now: Time { membership.node.now }
    var moment: Moment { membership.node.now.monotonic }
    var facts: FactSet { membership.facts }
    var roster: Roster { membership.facts.roster }
    var policy: LockPolicy { membership.policy }
    var needsMajority: Bool { policy == .quorum }

    /// What this run knows about another member.
    public subscript(other: MemberID) -> Peer? { detector.peers[other] }

    /// The number of other members that are here.
    public var peersHere: Int { detector.watch.hereCount }

    /// This member and the members whose beacons are arriving.
    public var membersHere: Set<MemberID> {
        Set(roster.members.keys.filter { $0 == member || detector.peers[$0]?.status == .here })
    }

    /// When this node's next beacon is due.
    public var beaconDue: Moment { beacons.due }

    /// Whether this instance has announced itself with a beacon.
    public var hasSentBeacon: Bool { beacons.counter > 0 }

    package var hearsAdmin: Bool {
        roster.orderedIDs.contains {
            detector.peers[$0]?.status == .here && roster.members[$0]?.role == .admin
        }
    }

    /// The time of the last contact with an admin, once it is long enough ago to need action.
    public var adminsMissingSince: WallTime? { hearsAdmin ? nil : membership.adminsUnheardSince }

    /// Whether this node's clock is so far ahead that no present member accepts its entries.
    public var isFarAhead: Bool {
        // Twice the limit, because this clock may just have been advanced by one full step. The
        // other members catch up within a second.
        let reach = NewsroomLimits.clockAdvance * 2
        guard node.clock.now.value > reach else { return false }
        var isHeard = false
        // order-free: an existence test
        for (other, peer) in detector.peers where peer.status == .here {
            guard let beacon = detector.newestBeacons[other] else { continue }
            if beacon.lamport.advanced(by: reach) >= node.clock.now { return false }
            isHeard = true
        }
        return isHeard
    }
}
