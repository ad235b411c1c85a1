public import NIOCore
public import Newsroom

/// A node's time and timers.
public protocol NodeClock: Sendable {
    /// The current monotonic and wall time.
    var now: Time { get }

    /// A monotonic reading that stands still while the machine sleeps.
    var awake: Moment { get }

    /// Runs `work` on the loop after a delay, and returns a function that cancels it.
    @discardableResult
    func schedule(after delay: Span, on loop: any EventLoop, _ work: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
}
