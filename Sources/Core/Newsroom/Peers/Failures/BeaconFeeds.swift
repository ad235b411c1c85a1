internal import Replication

/// A subscription to a member's beacons over a link, for when multicast does not deliver them.
///
/// Relaying every beacon over every link would make up nearly all of a newsroom's traffic. Links
/// therefore carry no beacons until one is missed. The node then requests that member's beacons
/// over one link, as Plumtree grafts a lazy link (Leitão, Pereira and Rodrigues, "Epidemic
/// Broadcast Trees", SRDS 2007). A subscription expires by itself, so a bad one does not last long.
struct BeaconFeed: Hashable, Sendable {
    /// When a link was last asked to relay the member's beacons.
    var asked: Moment?
    /// When the member was last probed because it was quiet.
    var probed: Moment?
    /// The link that last delivered a fresh beacon.
    var link: LinkID?
    /// Whether a beacon has arrived by multicast since the last request.
    var isHeardByMulticast = false
}
