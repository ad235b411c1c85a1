internal import Foundation
public import NIOCore
public import Newsroom

/// The machine's clocks, in the form that actions carry.
public struct SystemTime: NodeClock {
    private static let start = ContinuousClock.now

    public init() {}

    /// Uses the loop's own timer.
    public func schedule(
        after delay: Span, on loop: any EventLoop, _ work: @escaping @Sendable () -> Void
    ) -> @Sendable () -> Void {
        let timer = loop.scheduleTask(in: .milliseconds(delay.milliseconds), work)
        return { timer.cancel() }
    }

    /// The clock of the loop's timers.
    public var awake: Moment {
        Moment(milliseconds: Int64(NIODeadline.now().uptimeNanoseconds / 1_000_000))
    }

    /// The current monotonic and wall time. The monotonic clock keeps running while the machine
    /// sleeps, so that beacons missed during a suspend count as missed.
    public var now: Time {
        let elapsed = Self.start.duration(to: .now).components
        let milliseconds = elapsed.seconds * 1_000 + elapsed.attoseconds / 1_000_000_000_000_000
        return Time(
            monotonic: Moment(milliseconds: milliseconds),
            wall: WallTime(
                millisecondsSinceEpoch: Int64((Date().timeIntervalSince1970 * 1_000).rounded())))
    }
}
