/// A token bucket that allows a burst of its full size and refills completely in each period.
package struct TokenBucket: Hashable, Sendable {
    private let size: UInt64
    private let milliseconds: UInt64
    /// The amount spent and not yet refilled, multiplied by the period in milliseconds so that it
    /// is exact at any rate.
    private var debt: UInt64 = 0
    private var settled: Moment

    /// Creates a full bucket of `size`, at most 2^32, that refills completely within `period`.
    package init(_ size: UInt64, each period: Span, at now: Moment) {
        self.size = size
        milliseconds = UInt64(period.milliseconds)
        settled = now
    }

    /// Returns the amount spent and not yet refilled.
    func spent(at now: Moment) -> UInt64 {
        (debt(at: now) + milliseconds - 1) / milliseconds
    }

    package func left(at now: Moment) -> UInt64 { size - spent(at: now) }

    /// Spends `amount`, or everything that is left if that is less.
    package mutating func spend(_ amount: UInt64, at now: Moment) {
        debt = min(debt(at: now) + min(amount, size) * milliseconds, size * milliseconds)
        settled = now
    }

    private func debt(at now: Moment) -> UInt64 {
        let passed = UInt64(max(0, (now - settled).milliseconds))
        guard passed < milliseconds else { return 0 }
        return debt - min(debt, passed * size)
    }
}
