internal import Replication

/// The entries of one author's current instance whose actions have not been delivered yet.
///
/// They wait for the gaps below them to close. Each is above the instance's gap-free prefix, so
/// there are at most `ReplicationLimits.versionsAhead`.
struct ActionInbox: Hashable, Sendable {
    /// An entry, identified by its version. Its slot may have been overwritten since.
    struct Arrival: Hashable, Sendable {
        let version: Version
        let slot: ActionSlot
    }

    let instance: Instance
    /// The waiting entries, in ascending version order.
    private(set) var arrivals: [Arrival] = []

    /// Inserts an arrival in order. It nearly always belongs at the end, so no elements move.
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
