import Foundation
import NIOCore
import Newsroom
import Node
import Synchronization

/// The office's time, which stands still until a test advances it.
final class SimulatedTime: Sendable {
    private struct Timer {
        let id: Int
        let due: Int64
        let owner: MachineClock
        let work: @Sendable () -> Void
    }

    private struct State {
        var elapsed: Int64 = 0
        var timers: [Timer] = []
        var lastID = 0
        var readings = 0
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let state = Mutex(State())
    private let start = SystemTime().now.wall.millisecondsSinceEpoch
    private let hasRealDate: Bool

    init(hasRealDate: Bool) { self.hasRealDate = hasRealDate }

    /// Milliseconds since the office opened.
    var elapsed: Int64 { state.withLock { $0.elapsed } }
    /// Milliseconds since 1970.
    var wall: Int64 { hasRealDate ? SystemTime().now.wall.millisecondsSinceEpoch : start + elapsed }
    /// Rises with every action, because a node reads its clock for each.
    var readings: Int { state.withLock { $0.readings } }

    /// Lets time pass without running a timer, as when the whole machine pauses.
    func skip(_ duration: Duration) { state.withLock { $0.elapsed += duration.milliseconds } }

    func countReading() {
        let waiters = state.withLock {
            $0.readings += 1
            return exchange(&$0.waiters, with: [])
        }
        for waiter in waiters { waiter.resume() }
    }

    func waitForReading(after count: Int) async {
        await withCheckedContinuation { waiter in
            state.withLock { $0.readings > count ? waiter.resume() : $0.waiters.append(waiter) }
        }
    }

    /// Moves to the next timer up to `end`, and returns its work. Without one, it moves to `end`.
    func nextTimer(until end: Int64) -> (@Sendable () -> Void)? {
        state.withLock { state in
            let timer = state.timers.filter { $0.due <= end && !$0.owner.isAsleep }.min {
                $0.due < $1.due
            }
            state.timers.removeAll { $0.id == timer?.id }
            state.elapsed = max(state.elapsed, timer?.due ?? end)
            return timer?.work
        }
    }

    fileprivate func add(
        after delay: Span, for owner: MachineClock, _ work: @escaping @Sendable () -> Void
    ) -> @Sendable () -> Void {
        let id = state.withLock {
            $0.lastID += 1
            $0.timers.append(
                Timer(id: $0.lastID, due: $0.elapsed + delay.milliseconds, owner: owner, work: work)
            )
            return $0.lastID
        }
        return { self.state.withLock { $0.timers.removeAll { $0.id == id } } }
    }
}

/// One machine's view of that time.
final class MachineClock: NodeClock {
    private let time: SimulatedTime
    let settings = Mutex((isAsleep: false, lead: Int64(0)))

    init(_ time: SimulatedTime) { self.time = time }

    var isAsleep: Bool { settings.withLock { $0.isAsleep } }

    var awake: Moment { Moment(milliseconds: time.elapsed) }

    var now: Time {
        time.countReading()
        return Time(
            monotonic: Moment(milliseconds: time.elapsed),
            wall: WallTime(millisecondsSinceEpoch: time.wall + settings.withLock { $0.lead }))
    }

    func schedule(after delay: Span, on loop: any EventLoop, _ work: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
    {
        time.add(after: delay, for: self) { loop.execute(work) }
    }
}

extension Duration {
    var milliseconds: Int64 { Int64((self / .milliseconds(1)).rounded()) }
}
