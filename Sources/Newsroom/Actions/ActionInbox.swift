internal import Replication

/// Which entries of one author's counting instance hold actions that are not told yet.
///
/// They wait for the gaps below them to close: each is above the instance's gap-free prefix, so
/// there are never more than `ReplicationLimits.versionsAhead`.
struct ActionInbox: Hashable, Sendable {
    /// One entry, by its version; its slot may have been overwritten since.
    struct Arrival: Hashable, Sendable {
        let version: Version
        let slot: ActionSlot
    }

    let instance: Instance
    /// By rising version.
    private(set) var arrivals: [Arrival] = []

    /// Takes in what came: nearly always above all that waits, and then without moving any of it.
    mutating func insert(_ arrival: Arrival) {
        let before = arrivals.lastIndex { $0.version < arrival.version }
        arrivals.insert(arrival, at: before.map { $0 + 1 } ?? 0)
    }

    mutating func take(upTo version: Version) -> [Arrival] {
        let ready = Array(arrivals.prefix { $0.version <= version })
        arrivals.removeFirst(ready.count)
        return ready
    }
}
