/// The queue of disk writes, for the code that performs effects.
///
/// All queued writes are committed in order as one transaction. None is skipped: the records of a
/// failed transaction are retried with the next write.
public struct WriteQueue: Sendable {
    /// All records that are not known to be durable, in order.
    public private(set) var pending: [Record] = []
    private var last: UInt64 = 0
    private var underWay: (write: UInt64, count: Int)?

    public init() {}

    /// Whether a transaction is in progress.
    public var isBusy: Bool { underWay != nil }

    /// Queues a write (`Effect.write`).
    public mutating func add(_ write: UInt64, _ records: [Record]) {
        last = write
        pending += records
    }

    /// Returns the next transaction, or nil if one is in progress or the queue is empty.
    public mutating func begin() -> [Record]? {
        guard underWay == nil, !pending.isEmpty else { return nil }
        underWay = (last, pending.count)
        return pending
    }

    /// Ends the transaction, and returns the action that reports its result to the store.
    public mutating func end(isWritten: Bool) -> Action {
        guard let (write, count) = underWay else {
            preconditionFailure("no transaction is under way; begin one first")
        }
        underWay = nil
        let done = Array(pending.prefix(count))
        guard isWritten else {
            // Later records supersede these. If kept, they would accumulate while the disk is full.
            pending.removeAll { record in
                switch record {
                case .alive, .adminHeard: true
                default: false
                }
            }
            return .refused(write, done)
        }
        pending.removeFirst(count)
        return .written(write, done)
    }
}
