internal import Replication

/// A subscription to a member's beacons over a link, for when multicast does not deliver them.
///
/// Relaying every beacon over every link would make up nearly all of a newsroom's traffic. Links
/// therefore carry no beacons until one is missed. Loss is normal on Wi-Fi, so the node then asks
/// for only that beacon. Once a member's multicast has stopped, it subscribes over one link, as
/// Plumtree grafts a lazy link (Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees", SRDS
/// 2007). A subscription expires by itself, so a bad one does not last long.
struct BeaconFeed: Hashable, Sendable {
    /// When a link was last asked for the member's beacon.
    var asked: Moment?
    /// When the member was last probed because it was quiet.
    var probed: Moment?
    /// The link that last delivered a fresh beacon.
    var link: LinkID?
    /// When a beacon last arrived by multicast; nil if none has since the last subscription.
    var heardByMulticast: Moment?

    var isHeardByMulticast: Bool { heardByMulticast != nil }

    /// Returns whether the member's multicast has stopped, rather than lost a beacon or two.
    func needsSubscription(_ roster: Roster, at now: Moment) -> Bool {
        heardByMulticast.map { now - $0 >= roster.quietAfter } ?? true
    }
}
