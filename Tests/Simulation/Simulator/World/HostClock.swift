internal import Newsroom

/// The monotonic and wall clocks of a simulated machine. Both can differ from simulation time.
struct HostClock {
    /// Milliseconds added to the wall clock, as when a person or a time server sets it.
    var wallOffset: Int64 = 0
    /// Milliseconds by which the monotonic clock has jumped, as it does across a suspend.
    var leap: Int64 = 0
    /// Parts per million by which the monotonic clock runs fast.
    let drift: Int64

    /// Returns the readings of both clocks, in milliseconds.
    func time(at instant: Instant) -> Time {
        let elapsed = instant.microseconds / 1_000
        let monotonic = elapsed + elapsed * drift / 1_000_000 + leap
        return Time(
            monotonic: Moment(milliseconds: monotonic),
            wall: WallTime(millisecondsSinceEpoch: HostClock.epoch + elapsed + wallOffset))
    }

    /// The correct wall-clock time at the start of every run: a day in 2027.
    static let epoch: Int64 = 1_800_000_000_000
}
