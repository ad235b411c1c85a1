internal import HeapModule
internal import Newsroom

/// The scheduled events, ordered by time and then by the order in which they were scheduled.
struct EventQueue {
    private struct Slot: Comparable {
        let at: Instant
        let sequence: UInt64
        let occurrence: ScheduledEvent

        static func < (left: Slot, right: Slot) -> Bool {
            (left.at, left.sequence) < (right.at, right.sequence)
        }

        static func == (left: Slot, right: Slot) -> Bool { left.sequence == right.sequence }
    }

    private var heap = Heap<Slot>()
    private var sequence: UInt64 = 0

    mutating func schedule(_ occurrence: ScheduledEvent, at instant: Instant) {
        sequence += 1
        heap.insert(Slot(at: instant, sequence: sequence, occurrence: occurrence))
    }

    /// Removes and returns the next event, unless it is after `end`.
    mutating func next(until end: Instant) -> (at: Instant, occurrence: ScheduledEvent)? {
        guard let first = heap.min, first.at <= end else { return nil }
        let slot = heap.removeMin()
        return (slot.at, slot.occurrence)
    }
}

enum ScheduledEvent {
    /// A running daemon's timer fires, unless a later one has replaced it.
    case tick(Host, run: Int, timer: Int)
    /// A datagram reaches a network interface.
    case datagram([UInt8], from: Endpoint, to: Host)
    /// A segment reaches one end of a connection.
    case segment(Connection, Connection.Side, Connection.Segment)
    /// The disk finishes a run's current transaction.
    case written(Host, run: Int)
    /// Any less frequent event.
    case task(() -> Void)
}

/// Simulated time, in microseconds from the beginning of the run.
struct Instant: Comparable, Hashable {
    let microseconds: Int64

    static func < (left: Instant, right: Instant) -> Bool {
        left.microseconds < right.microseconds
    }

    static func + (instant: Instant, span: Delay) -> Instant {
        Instant(microseconds: instant.microseconds + span.microseconds)
    }

    static func - (later: Instant, earlier: Instant) -> Delay {
        .microseconds(later.microseconds - earlier.microseconds)
    }
}

/// A length of simulated time, in whole microseconds.
typealias Delay = Duration

extension Delay {
    var microseconds: Int64 {
        components.seconds * 1_000_000 + components.attoseconds / 1_000_000_000_000
    }
}
