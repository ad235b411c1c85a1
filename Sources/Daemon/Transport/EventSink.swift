internal import NIOCore
internal import Synchronization

/// Delivers events to the transport's owner on the owner's event loop, and maintains the counters.
///
/// The owner calls the transport from inside its own dispatch. An event caused by such a call is
/// deferred to the loop's next iteration, so that dispatches never nest. Other events from the
/// owner's loop are delivered immediately, and events from another loop are delivered in order.
final class EventSink: Sendable {
    private struct Owner {
        var handler: ((TransportEvent) -> Void)?
        var callDepth = 0
        var pause = LinkPause()
    }

    private let eventLoop: any EventLoop
    private let owner: NIOLoopBoundBox<Owner>
    private let tallies = Mutex(TransportCounters())

    init(eventLoop: any EventLoop, handler: sending @escaping (TransportEvent) -> Void) {
        self.eventLoop = eventLoop
        owner = .makeBoxSendingValue(Owner(handler: handler), eventLoop: eventLoop)
    }

    var counters: TransportCounters { tallies.withLock { $0 } }

    func duringCall(_ body: () -> Void) {
        owner.value.callDepth += 1
        defer { owner.value.callDepth -= 1 }
        body()
    }

    /// Delivers `event` immediately if possible, otherwise on the loop's next iteration.
    func emit(_ event: TransportEvent) {
        if eventLoop.inEventLoop, owner.value.callDepth == 0 {
            deliver(event)
        } else {
            eventLoop.execute { self.deliver(event) }
        }
    }

    /// Queues `event` behind the events queued earlier, and calls `taken` on the owner's loop after
    /// the owner has handled it. During a ``LinkPause``, that call waits for the pause's end.
    func enqueue(_ event: TransportEvent, taken: @escaping @Sendable () -> Void = {}) {
        eventLoop.execute { [self] in
            let start = eventLoop.now
            deliver(event)
            // After a stop, the loop that `taken` continues on may have shut down.
            guard owner.value.handler != nil else { return }
            guard owner.value.pause.countWork(from: start, to: eventLoop.now) else {
                return taken()
            }
            let end = eventLoop.scheduleTask(in: TransportLimits.linkPause) {
                for resume in self.owner.value.pause.finish() { resume() }
            }
            owner.value.pause.add(resuming: taken, until: end)
        }
    }

    func drop(_ drop: TransportDrop) {
        count { $0.drops[drop, default: 0] += 1 }
        emit(.dropped(drop))
    }

    func count(_ change: (inout TransportCounters) -> Void) {
        tallies.withLock { change(&$0) }
    }

    /// Stops delivering events permanently.
    func stopDelivering() {
        owner.value.handler = nil
        _ = owner.value.pause.finish()
    }

    private func deliver(_ event: TransportEvent) {
        let handler = owner.value.handler
        handler?(event)
    }
}
