public import BylineClient
internal import Synchronization

/// A log of recent events that all readers share. Each reader has a cursor instead of a queue, so a
/// slow reader does not affect the others, and a reader that reconnects can resume.
///
/// A reader that falls too far behind gets ``Event/overflow`` as its last event.
public final class EventHub: Sendable {
    /// One reader's position in the log.
    public struct Cursor: Sendable {
        enum Step {
            case send(OutgoingEvent)
            case wait
            case end
        }

        fileprivate let hub: EventHub
        fileprivate let key: UInt64

        /// Puts events in front of all others, before the reader starts. It also encodes them, so
        /// that the caller's thread does that work for a large snapshot.
        public func prepend(_ events: [Event]) {
            let first = events.reversed().map { OutgoingEvent($0) }
            for outgoing in first { _ = outgoing.lines }
            hub.state.withLock { $0.readers[key]?.beginning += first }
        }

        /// Advances the cursor, and returns the reader's next step.
        func next() -> Step { hub.state.withLock { $0.next(for: key) } }

        /// Registers `wake`, which the publisher calls whenever a new step may be available.
        func onEvent(_ wake: @escaping @Sendable () -> Void) {
            hub.state.withLock { $0.readers[key]?.wake = wake }
        }

        /// Unsubscribes the reader.
        func close() { _ = hub.state.withLock { $0.readers.removeValue(forKey: key) } }
    }

    private struct Reader {
        /// The events to send before those in the log, in reverse order.
        var beginning: [OutgoingEvent]
        /// The sequence number of the last event that the reader passed; nil after an overflow.
        var place: Int?
        let wants: @Sendable (Event) -> Bool
        var wake: @Sendable () -> Void = {}
        var outlastsResets = false

        mutating func markOverflowed() {
            if place.take() != nil { beginning.insert(OutgoingEvent(.overflow), at: 0) }
        }
    }

    private struct State {
        var readers: [UInt64: Reader] = [:]
        var lastKey: UInt64 = 0
        /// The value of `count` when the hub finished; nil until then.
        var end: Int?
        /// The total number of published events.
        var count = 0
        /// The most recent events.
        var log: [OutgoingEvent] = []
        /// The locks that those events list.
        var listedLocks = 0
        /// The random prefix of event ids. It invalidates ids from another run or from before a
        /// gap.
        var run = EventHub.newRun

        var lastID: String { run + "-" + String(count) }

        mutating func next(for key: UInt64) -> Cursor.Step {
            if let outgoing = readers[key]?.beginning.popLast() { return .send(outgoing) }
            guard let reader = readers[key], var place = reader.place else { return .end }
            defer { readers[key]?.place = place }
            while place < end ?? count {
                let outgoing = log[log.count - (count - place)]
                place += 1
                if outgoing.event.map(reader.wants) == true { return .send(outgoing) }
            }
            return end == nil ? .wait : .end
        }

        /// Drops the events that neither the slowest reader nor a reconnecting reader needs.
        mutating func trim(capacity: Int) {
            var unread = 0
            for (key, reader) in readers {
                let behind = count - (reader.place ?? count)
                if behind > capacity {
                    readers[key]?.markOverflowed()
                } else {
                    unread = max(unread, behind)
                }
            }
            // One refresh lists hundreds of locks, so the number of events does not bound memory.
            while log.count > unread, log.count > capacity / 4 || listedLocks > capacity {
                listedLocks -= log.removeFirst().event?.locks?.count ?? 0
            }
        }
    }

    private let capacity: Int
    private let state = Mutex(State())

    /// Creates a hub whose readers may fall up to `capacity` events behind. A quarter of that
    /// number is retained for readers that reconnect, unless they list over `capacity` locks.
    package init(capacity: Int? = nil) { self.capacity = capacity ?? Limits.eventsQueued }

    /// The number of active readers.
    public var count: Int { state.withLock { $0.readers.values.count { $0.place != nil } } }

    /// The total number of subscriptions so far.
    public var subscriptionCount: UInt64 { state.withLock { $0.lastKey } }

    /// Returns a cursor that yields `first` (a snapshot, then any events that this reader has not
    /// received yet) and then every event published from now on. No event may be published between
    /// taking the snapshot and this call.
    ///
    /// - Parameters:
    ///   - outlastsResets: true for a reader whose events are always published.
    ///   - wants: filters the published events.
    public func subscribe(
        startingWith first: [Event], outlastsResets: Bool = false,
        where wants: @escaping @Sendable (Event) -> Bool = { _ in true }
    ) -> Cursor {
        state.withLock { state in
            let cursor = add(startingWith: first.map { OutgoingEvent($0) }, wants, to: &state)
            state.readers[cursor.key]?.outlastsResets = outlastsResets
            return cursor
        }
    }

    /// Returns a cursor that resumes after the event `id`; nil if the log lacks any of the events
    /// since then.
    public func subscribe(
        after id: String, where wants: @escaping @Sendable (Event) -> Bool = { _ in true }
    ) -> Cursor? {
        let parts = id.split(separator: "-")
        guard parts.count == 2, let last = Int(parts[1]) else { return nil }
        return state.withLock { state in
            guard parts[0] == state.run, (0...state.log.count).contains(state.count - last) else {
                return nil
            }
            let missed = state.log.suffix(state.count - last)
            return add(
                startingWith: missed.filter { $0.event.map(wants) == true }, wants, to: &state)
        }
    }

    /// Appends `event` to the log and wakes the readers. Never blocks.
    public func publish(_ event: Event) {
        change { state in
            state.count += 1
            state.log.append(OutgoingEvent(event, id: state.lastID))
            state.listedLocks += event.locks?.count ?? 0
            state.trim(capacity: capacity)
        }
    }

    /// Ends the streams with an overflow, so that readers start again from a snapshot. Call it
    /// when some events were not published.
    public func resetStreams() {
        change { state in
            state.run = Self.newRun
            for (key, reader) in state.readers where !reader.outlastsResets {
                state.readers[key]?.markOverflowed()
            }
        }
    }

    /// Ends every stream after the events published so far. New streams end after their initial
    /// events.
    public func finish() { change { $0.end = $0.end ?? $0.count } }

    private static var newRun: String { String(UInt64.random(in: .min ... .max), radix: 16) }

    private func change(_ body: (inout State) -> Void) {
        let wakers = state.withLock { state in
            body(&state)
            return state.readers.values.map(\.wake)
        }
        for wake in wakers { wake() }
    }

    private func add(
        startingWith first: [OutgoingEvent], _ wants: @escaping @Sendable (Event) -> Bool,
        to state: inout State
    ) -> Cursor {
        state.lastKey += 1
        state.readers[state.lastKey] = Reader(
            beginning: [OutgoingEvent(id: state.lastID)] + first.reversed(), place: state.count,
            wants: wants)
        return Cursor(hub: self, key: state.lastKey)
    }
}
