internal import NewsroomValues
internal import Synchronization

/// A cache of recently verified statements and their decoded values. A statement that arrives by
/// multicast and again over every link is decoded once. Acceptance depends only on a statement's
/// bytes, so the cache never changes a result, and all nodes of a simulation can share one.
package final class VerifiedStatements: Sendable {
    enum Value {
        indirect case entry(NewsroomEntry)
        case beacon(Beacon)
        indirect case ack(Ack)
        indirect case fact(Fact)
    }

    private let recent = Mutex(
        BoundedCache<SignedStatement, Value>(capacity: WireLimits.recentStatements))

    package init() {}

    /// Returns the decoded value of a verified statement, or nil if it is not cached.
    func lookUp(_ statement: SignedStatement) -> Value? {
        recent.withLock { $0.value(for: statement) }
    }

    func insert(_ value: Value, _ statement: SignedStatement) {
        recent.withLock { $0.insert(value, for: statement) }
    }
}
