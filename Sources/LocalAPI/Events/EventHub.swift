public import BylineClient
internal import Synchronization

/// The last events, in one log for all readers. A reader has a cursor in it and no queue, so a slow
/// one costs nobody else anything, and whoever comes back goes on where it was.
///
/// A reader that falls out of the log gets ``Event/overflow`` as its last event.
public final class EventHub: Sendable {
    /// One reader's place in the log.
    public struct Cursor: Sendable {
        enum Step {
            case tell(ToldEvent)
            case wait
            case end
        }

        fileprivate let hub: EventHub
        fileprivate let key: UInt64

        /// Takes what comes next.
        func next() -> Step { hub.state.withLock { $0.next(for: key) } }

        /// Has `wake` called, by whoever publishes, whenever there may be something next.
        func onNews(_ wake: @escaping @Sendable () -> Void) {
            hub.state.withLock { $0.readers[key]?.wake = wake }
        }

        /// Nobody reads any more.
        func close() { _ = hub.state.withLock { $0.readers.removeValue(forKey: key) } }
    }

    private struct Reader {
        /// What it is told before all else, the last first.
        var beginning: [ToldEvent]
        /// The number of the last event that it has passed; nil once it is cut off.
        var place: Int?
        let wants: @Sendable (Event) -> Bool
        var wake: @Sendable () -> Void = {}

        mutating func cutOff() {
            if place.take() != nil { beginning.insert(ToldEvent(.overflow), at: 0) }
        }
    }

    private struct State {
        var readers: [UInt64: Reader] = [:]
        var lastKey: UInt64 = 0
        /// How many events there were when the hub finished; nil until then.
        var end: Int?
        /// How many events there were.
        var count = 0
        /// The last of them.
        var log: [ToldEvent] = []
        /// Ids of another run's events, or from before a gap, mean nothing here.
        var run = EventHub.newRun

        var lastID: String { run + "-" + String(count) }

        mutating func next(for key: UInt64) -> Cursor.Step {
            if let told = readers[key]?.beginning.popLast() { return .tell(told) }
            guard let reader = readers[key], var place = reader.place else { return .end }
            defer { readers[key]?.place = place }
            while place < end ?? count {
                let told = log[log.count - (count - place)]
                place += 1
                if told.event.map(reader.wants) == true { return .tell(told) }
            }
            return end == nil ? .wait : .end
        }

        /// Forgets what neither the slowest reader needs nor one who comes back.
        mutating func trim(capacity: Int) {
            var needed = capacity / 4
            for (key, reader) in readers {
                let behind = count - (reader.place ?? count)
                if behind > capacity {
                    readers[key]?.cutOff()
                } else {
                    needed = max(needed, behind)
                }
            }
            log.removeFirst(max(0, log.count - needed))
        }
    }

    private let capacity: Int
    private let state = Mutex(State())

    /// A hub without readers, each of whom may be so many events behind. A quarter of them is kept
    /// for whoever comes back.
    package init(capacity: Int? = nil) { self.capacity = capacity ?? Limits.eventsQueued }

    /// How many readers follow it.
    public var count: Int { state.withLock { $0.readers.values.count { $0.place != nil } } }

    /// How many have subscribed so far.
    public var beginnings: UInt64 { state.withLock { $0.lastKey } }

    /// A cursor that begins with `first` (a snapshot, then what this reader was not told yet) and
    /// goes on with every event published from now on.
    /// Call it where no event can come between taking the snapshot and this call.
    ///
    /// - Parameter wants: picks from those.
    public func subscribe(
        startingWith first: [Event],
        where wants: @escaping @Sendable (Event) -> Bool = { _ in true }
    ) -> Cursor {
        state.withLock { add(startingWith: first.map { ToldEvent($0) }, wants, to: &$0) }
    }

    /// A cursor at every event after the one with this id; nil where some of them are not kept.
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

    /// Adds `event` to the log, and wakes its readers. Never waits.
    public func publish(_ event: Event) {
        change { state in
            state.count += 1
            state.log.append(ToldEvent(event, id: state.lastID))
            state.trim(capacity: capacity)
        }
    }

    /// Has every reader begin anew: not all that happened was published.
    public func beginAnew() {
        change { state in
            (state.run, state.log) = (Self.newRun, [])
            for key in state.readers.keys { state.readers[key]?.cutOff() }
        }
    }

    /// Ends every stream, after what was published; new ones end after their beginning.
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
        startingWith first: [ToldEvent], _ wants: @escaping @Sendable (Event) -> Bool,
        to state: inout State
    ) -> Cursor {
        state.lastKey += 1
        state.readers[state.lastKey] = Reader(
            beginning: [ToldEvent(id: state.lastID)] + first.reversed(), place: state.count,
            wants: wants)
        return Cursor(hub: self, key: state.lastKey)
    }
}
