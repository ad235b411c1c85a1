package import BylineClient

/// The time of an observation.
package struct ClockReading: Hashable, Sendable {
    /// Monotonic time from an arbitrary start, used for timeouts and ages.
    package let monotonic: Duration
    /// The time since 1970, as in files and locks.
    package let wall: Duration

    package init(monotonic: Duration, wall: Duration) {
        self.monotonic = monotonic
        self.wall = wall
    }
}

extension Timestamp {
    package init(since1970 time: Duration) {
        self.init(milliseconds: Int64(exactly: (time / .milliseconds(1)).rounded(.down)) ?? 0)
    }

    package var since1970: Duration { .milliseconds(milliseconds) }
}
