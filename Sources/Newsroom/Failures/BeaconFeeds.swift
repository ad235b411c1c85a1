internal import Replication

/// How a member's beacons come here where multicast does not bring them: a link that was asked for
/// them relays what follows, for a while.
///
/// Every beacon over every link would be nearly all that a newsroom sends. So links carry none
/// until one is missed, and then those of one member over the one link that was asked, as
/// Plumtree's lazy links are grafted (Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees",
/// SRDS 2007). What is asked for lapses by itself, so that nothing goes wrong for long.
struct BeaconFeed: Hashable, Sendable {
    /// When a link was last asked to relay them.
    var asked: Moment?
    /// When others were last asked because its member was quiet.
    var probed: Moment?
    /// The link that last brought a fresh one.
    var link: LinkID?
    /// Whether any came by multicast since then.
    var isHeardByMulticast = false
}
