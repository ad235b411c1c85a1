public import Replication

/// How alive another member looks from here.
public enum PeerStatus: String, Hashable, Sendable, CaseIterable {
    /// Its beacons come.
    case here
    /// Beacons are missing, or its link broke: it is being probed.
    case quiet
    /// Nothing fresh was heard of it by any path, or it said goodbye.
    case gone
}

/// What this node has heard of another member in this run. It is local and never replicated.
public struct Peer: Hashable, Sendable {
    /// The run that was shown to be alive, by a link or an echo.
    public internal(set) var instance: Instance?
    /// A newer run that only beacons spoke of so far: recorded beacons raise nobody.
    public internal(set) var unproven: Instance?
    /// The highest beacon counter heard of `instance`; 0 before the first.
    public internal(set) var counter: UInt64 = 0
    /// When a fresh sign of life came last.
    public internal(set) var heard: Moment?
    /// The same by this machine's wall clock, also from an earlier run.
    public internal(set) var heardWall: WallTime?
    /// How far its wall clock was ahead of this machine's at its last beacon.
    var clockLead: Span?
    /// How alive it looks.
    public internal(set) var status = PeerStatus.gone
    /// Since when it is known to have left: it is down, or was silent while others were heard.
    public internal(set) var goneSince: Moment?
    /// It said goodbye, or its address refused a dial: it is known not to run.
    public internal(set) var isDown = false
    /// Since when its beacons have shown that this node lacks something of it, with no link to it:
    /// nobody whom this node is linked to may have it either.
    var behindSince: Moment?
    /// Where its beacons come from; noted while they speak of a twin.
    var host: String?
    var feed = BeaconFeed()
    /// Its link broke and nothing has been heard since.
    public internal(set) var isSuspect = false

    /// Whether walks through all members find the same in both, whatever signs of life came.
    func isAlike(_ other: Peer) -> Bool {
        (status, goneSince, isDown, isSuspect, unproven, behindSince) == (
            other.status, other.goneSince, other.isDown, other.isSuspect, other.unproven,
            other.behindSince
        ) && (feed.asked, feed.probed) == (other.feed.asked, other.feed.probed)
    }

    /// Whether it is heard, and what it writes has not come since then: after a partition has
    /// healed, all links may lie within the halves, and who is asked there for the other half has
    /// nothing.
    func isMissed(since moment: Moment) -> Bool {
        status == .here && behindSince.map { $0 <= moment } ?? false
    }
}
