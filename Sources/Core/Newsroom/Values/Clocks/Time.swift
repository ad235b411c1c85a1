/// A reading of the machine's monotonic clock, counted from an arbitrary start. It is never sent,
/// because it is meaningless on another machine or after a restart.
public struct Moment: Hashable, Comparable, Sendable, Codable {
    /// Milliseconds since the clock's start.
    public let milliseconds: Int64

    /// A reading in milliseconds.
    public init(milliseconds: Int64) { self.milliseconds = milliseconds }

    package static let distantPast = Moment(milliseconds: .min)
    package static let never = Moment(milliseconds: .max)
    /// The first reading after this one.
    package var next: Moment { self + .milliseconds(1) }

    /// Earlier readings first.
    public static func < (left: Moment, right: Moment) -> Bool {
        left.milliseconds < right.milliseconds
    }

    /// The reading `duration` later.
    public static func + (moment: Moment, duration: Span) -> Moment {
        Moment(milliseconds: moment.milliseconds &+ duration.milliseconds)
    }

    /// The reading `duration` earlier.
    public static func - (moment: Moment, duration: Span) -> Moment {
        Moment(milliseconds: moment.milliseconds &- duration.milliseconds)
    }

    /// The time from `earlier` to `later`.
    public static func - (later: Moment, earlier: Moment) -> Span {
        Span(milliseconds: later.milliseconds &- earlier.milliseconds)
    }
}

/// A length of time in whole milliseconds, the finest that the protocol's timeouts need.
public struct Span: Hashable, Comparable, Sendable, Codable {
    /// The length in milliseconds.
    public let milliseconds: Int64

    /// A length in seconds.
    public static func seconds(_ count: Int64) -> Span { Span(milliseconds: count &* 1_000) }

    /// A length in milliseconds.
    public static func milliseconds(_ count: Int64) -> Span { Span(milliseconds: count) }

    /// A length in days.
    public static func days(_ count: Int64) -> Span { .seconds(count &* 86_400) }

    /// Shorter first.
    public static func < (left: Span, right: Span) -> Bool {
        left.milliseconds < right.milliseconds
    }

    public static func + (left: Span, right: Span) -> Span {
        Span(milliseconds: left.milliseconds &+ right.milliseconds)
    }

    public static func * (span: Span, count: Int64) -> Span {
        Span(milliseconds: span.milliseconds &* count)
    }

    /// The span divided by `count`, which must not be 0.
    public static func / (span: Span, count: Int64) -> Span {
        Span(milliseconds: span.milliseconds / count)
    }

    public static let zero = Span(milliseconds: 0)
}

/// A wall clock reading, for display and for local deadlines that outlast a restart.
public struct WallTime: Hashable, Comparable, Sendable, Codable {
    /// Milliseconds since 1970-01-01T00:00:00Z, by the clock of the machine that read it.
    public let millisecondsSinceEpoch: Int64

    /// The placeholder for a missing reading.
    public static let unknown = WallTime(millisecondsSinceEpoch: 0)

    /// A reading in milliseconds since 1970.
    public init(millisecondsSinceEpoch: Int64) {
        self.millisecondsSinceEpoch = millisecondsSinceEpoch
    }

    /// Earlier readings first.
    public static func < (left: WallTime, right: WallTime) -> Bool {
        left.millisecondsSinceEpoch < right.millisecondsSinceEpoch
    }

    /// Returns whether no more than `span` has passed since `earlier`.
    package func isWithin(_ span: Span, after earlier: WallTime) -> Bool {
        millisecondsSinceEpoch &- earlier.millisecondsSinceEpoch <= span.milliseconds
    }

    /// Returns how far this reading is ahead of another; nil if the difference overflows. A peer
    /// can send any value.
    package func lead(over other: WallTime) -> Span? {
        let (lead, overflow) = millisecondsSinceEpoch.subtractingReportingOverflow(
            other.millisecondsSinceEpoch)
        return overflow ? nil : .milliseconds(lead)
    }
}

/// The readings of both clocks when an action was created.
public struct Time: Hashable, Sendable, Codable {
    /// The monotonic reading, on which decisions are based.
    public let monotonic: Moment
    /// The wall clock reading, for display.
    public let wall: WallTime

    public init(monotonic: Moment, wall: WallTime) {
        self.monotonic = monotonic
        self.wall = wall
    }

    /// Returns how far the wall clock was set forward since earlier readings, if it was set.
    package func clockStep(since earlier: Time) -> Span? {
        guard wall != .unknown, earlier.wall != .unknown else { return nil }
        let expected = earlier.wall.deadline(after: monotonic - earlier.monotonic)
        guard let step = wall.lead(over: expected),
            step.milliseconds.magnitude > NewsroomLimits.clockStep.milliseconds.magnitude
        else { return nil }
        return step
    }
}

extension WallTime {
    /// Returns the time `span` later, or the last representable time.
    public func deadline(after span: Span) -> WallTime {
        let (sum, overflow) = millisecondsSinceEpoch.addingReportingOverflow(span.milliseconds)
        return WallTime(millisecondsSinceEpoch: overflow ? .max : sum)
    }
}
