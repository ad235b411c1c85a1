public import Replication

/// Another member's liveness, as observed by this node.
public enum PeerStatus: String, Hashable, Sendable, CaseIterable {
    /// Its beacons are arriving.
    case here
    /// Beacons are missing or its link broke, so it is being probed.
    case quiet
    /// No fresh beacon has arrived by any path, or it said goodbye.
    case gone
}

/// This node's observations of another member in this run. They are local and never replicated.
public struct Peer: Hashable, Sendable {
    /// The instance that a link or an echo has proved alive.
    public internal(set) var instance: Instance?
    /// A newer instance that is known only from beacons, which could be replays.
    public internal(set) var unproven: Instance?
    /// When such a beacon last arrived, other than a goodbye. The member is probably running, but
    /// cannot hear this node. Its timeouts start again, and this node does not count as alone.
    var unprovenAt = Moment.distantPast
    /// The highest beacon counter received from `instance`; 0 before the first.
    public internal(set) var counter: UInt64 = 0
    /// When the last fresh sign of life arrived.
    public internal(set) var heard: Moment?
    /// The same time by this machine's wall clock. It may come from an earlier run.
    public internal(set) var heardWall: WallTime?
    /// How far its wall clock was ahead of this machine's at its last beacon.
    var clockLead: Span?
    public internal(set) var status = PeerStatus.gone
    /// Since when it is known to have left: it is down, or was silent while other peers were heard.
    public internal(set) var goneSince: Moment?
    /// Whether it is known not to be running, because it said goodbye or is seen to have crashed.
    public internal(set) var isDown = false
    /// Since when its beacons have shown that this node lacks some of its entries, while there is
    /// no link to it. The linked peers may lack them too.
    var behindSince: Moment?
    /// The host from which its beacons come. Recorded while they report a duplicate key.
    var host: String?
    var feed = BeaconFeed()
    /// Whether its link broke and nothing has been heard from it since.
    public internal(set) var isSuspect = false
    /// Whether its side closed that link, which is the first evidence of a crash.
    var hasClosedLink = false

    /// Discards the evidence of a crash, so that only the member's silence counts.
    mutating func doubtCrash() {
        if isDown { goneSince = nil }
        isDown = false
        hasClosedLink = false
    }

    /// Returns whether a scan treats both values alike, ignoring new signs of life.
    func isAlike(_ other: Peer) -> Bool {
        (status, goneSince, isDown, isSuspect, unproven, behindSince) == (
            other.status, other.goneSince, other.isDown, other.isSuspect, other.unproven,
            other.behindSince
        ) && (feed.asked, feed.probed) == (other.feed.asked, other.feed.probed)
    }

    /// Returns whether the peer is heard, but its entries have been missing since `moment`. After a
    /// partition heals, all links may lie within the former halves, so no linked peer has them.
    func isMissed(since moment: Moment) -> Bool {
        status == .here && behindSince.map { $0 <= moment } ?? false
    }
}

extension FailureDetector {
    /// Returns whether this node would hear a member that is running.
    func canHear(_ other: MemberID) -> Bool {
        if !hearsNobody || ownSeats.contains(other) { return true }
        return companions.contains(other) && peers[other]?.status == .here
    }

    /// Returns whether hearing a member shows that this node is in touch with the office.
    func isColleague(_ other: MemberID) -> Bool {
        !ownSeats.contains(other) && !companions.contains(other)
    }

    /// Returns whether a colleague's beacon that proves nothing has arrived since `oldest`.
    func hasUnprovenColleague(since oldest: Moment) -> Bool {
        peers.contains { $0.value.unprovenAt >= oldest && isColleague($0.key) }
    }

    /// Returns whether a sync with a member shows that this node is up to date, and whether hearing
    /// it shows that the silent members are absent.
    ///
    /// While a colleague is heard, a companion shows neither, because it may have missed as much as
    /// this node. A sync with it counts while nobody else is heard, so that the first editor in the
    /// office is connected as soon as the node has finished listening.
    func isEvidence(_ other: MemberID) -> Bool {
        companions.contains(other) ? reliesOnCompanions || hearsNobody : !ownSeats.contains(other)
    }

    package func isHere(_ other: MemberID) -> Bool {
        other == member || canHear(other) && peers[other]?.status == .here
    }

    /// Returns whether this node hears its peers, and another member is not gone.
    package func isReachable(_ other: MemberID) -> Bool {
        canHear(other) && peers[other].map { $0.status != .gone } ?? false
    }
}
