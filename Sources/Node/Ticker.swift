internal import NIOCore
internal import Newsroom

/// Ticks at least every `NewsroomLimits.tick`, on its event loop.
///
/// Colleagues' beacons wake an idle machine anyway, and a separate wake-up costs several times as
/// much as a tick. A tick that is due soon therefore runs early, with the beacon.
final class Ticker {
    private static let period = TimeAmount.milliseconds(NewsroomLimits.tick.milliseconds)
    private static let minimumPeriod = TimeAmount.milliseconds(NewsroomLimits.tick.milliseconds / 4)
    private let eventLoop: any EventLoop
    private let tick: () -> Void
    private var next: Scheduled<Void>?
    private var last = NIODeadline.now()

    /// Starts ticking. Create and use the ticker only on `eventLoop`.
    init(on eventLoop: any EventLoop, _ tick: @escaping () -> Void) {
        self.eventLoop = eventLoop
        self.tick = tick
        schedule()
    }

    /// Ticks early if a tick is due soon. Call it after handling an event that woke the machine.
    func tickEarlyIfDue() {
        if next != nil, .now() - last > Ticker.minimumPeriod { fire() }
    }

    func stop() {
        next?.cancel()
        next = nil
    }

    private func schedule() {
        next?.cancel()
        last = .now()
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        next = eventLoop.scheduleTask(in: Ticker.period) { bound.value.fire() }
    }

    private func fire() {
        schedule()
        tick()
    }
}
