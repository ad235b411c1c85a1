internal import Newsroom
internal import Synchronization

/// The statements that were verified lately, and what they say: what comes by multicast and again
/// over every link is read once. Whether a statement is accepted follows from its bytes alone, so
/// nothing depends on what is remembered; the nodes of a simulation share one.
package final class VerifiedStatements: Sendable {
    /// What a statement says.
    enum Value {
        indirect case entry(NewsroomEntry)
        case beacon(Beacon)
        indirect case ack(Ack)
        indirect case fact(Fact)
    }

    private let recent = Mutex(
        BoundedCache<SignedStatement, Value>(capacity: WireLimits.recentStatements))

    package init() {}

    /// What a statement says whose signature was found to hold.
    func recall(_ statement: SignedStatement) -> Value? {
        recent.withLock { $0.value(for: statement) }
    }

    func remember(_ value: Value, _ statement: SignedStatement) {
        recent.withLock { $0.insert(value, for: statement) }
    }
}
