internal import Foundation
public import Newsroom

/// The machine's clocks, in the form that actions carry.
public enum SystemTime {
    private static let start = ContinuousClock.now

    /// The current monotonic and wall time. The monotonic clock keeps running while the machine
    /// sleeps, so that beacons missed during a suspend count as missed.
    public static var now: Time {
        let elapsed = start.duration(to: .now).components
        let milliseconds = elapsed.seconds * 1_000 + elapsed.attoseconds / 1_000_000_000_000_000
        return Time(
            monotonic: Moment(milliseconds: milliseconds),
            wall: WallTime(
                millisecondsSinceEpoch: Int64((Date().timeIntervalSince1970 * 1_000).rounded())))
    }
}
