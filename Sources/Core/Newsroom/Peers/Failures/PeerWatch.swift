internal import Replication

/// The other members, and the deadlines for scanning them.
///
/// At most ticks nothing changes for most members. With a thousand members, scanning at every tick
/// would visit a million peers across the newsroom five times a second. Each scan therefore records
/// the earliest time at which the next one can find anything: one deadline instead of timers, as in
/// quinn-proto. A change to a peer makes the next scan due. A sign of life only postpones timeouts,
/// so the recorded deadline stays valid, although it may be early.
struct PeerWatch: Hashable, Sendable {
    enum Scan: Int, CaseIterable, Hashable, Sendable {
        /// Finds members that are quiet, gone or past the grace period.
        case judging
        /// Finds members whose beacons must be requested.
        case asking
        /// Finds members to dial.
        case dialling
    }

    private(set) var peers: [MemberID: Peer] = [:]
    /// The number of peers that are here.
    private(set) var hereCount = 0
    /// The number of peers that are known to have left.
    private(set) var leftCount = 0
    /// The earliest time at which each scan can find anything, indexed by `Scan`.
    private var dues = [Moment](repeating: .distantPast, count: Scan.allCases.count)

    mutating func update<Result>(_ member: MemberID, _ change: (inout Peer) -> Result) -> Result {
        var before = Peer()
        var after = Peer()
        func changing(_ peer: inout Peer) -> Result {
            before = peer
            defer { after = peer }
            return change(&peer)
        }
        let result = changing(&peers[member, default: Peer()])
        hereCount += (after.status == .here ? 1 : 0) - (before.status == .here ? 1 : 0)
        leftCount += (after.goneSince == nil ? 0 : 1) - (before.goneSince == nil ? 0 : 1)
        if !after.isAlike(before) {
            scheduleScan()
        }
        return result
    }

    mutating func forget(_ member: MemberID) {
        guard let peer = peers.removeValue(forKey: member) else { return }
        if peer.status == .here { hereCount -= 1 }
        if peer.goneSince != nil { leftCount -= 1 }
        scheduleScan()
    }

    /// Makes every scan due, after a change of the roster or of contact with all peers.
    mutating func scheduleScan() {
        for walk in Scan.allCases { scheduleScan(for: walk) }
    }

    mutating func scheduleScan(for walk: Scan) { dues[walk.rawValue] = .distantPast }

    /// Records that a scan has nothing to do before `moment`.
    mutating func postponeScan(_ walk: Scan, until moment: Moment) { dues[walk.rawValue] = moment }

    func isDue(_ walk: Scan, at moment: Moment) -> Bool { moment >= dues[walk.rawValue] }
}
