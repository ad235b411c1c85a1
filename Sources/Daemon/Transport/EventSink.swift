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
        /// The time spent on the links' events since their last pause.
        var linkWork = TimeAmount.zero
        /// The callbacks that resume the paused links.
        var pausedLinks: [() -> Void] = []
        var endOfPause: Scheduled<Void>?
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
    /// the owner has handled it.
    ///
    /// An event loop reads its sockets only when it has no task, and two busy links always leave it
    /// one. All links therefore pause together after some work, because requests and beacons would
    /// otherwise wait for them.
    func enqueue(_ event: TransportEvent, taken: @escaping @Sendable () -> Void = {}) {
        eventLoop.execute { [self] in
            let start = eventLoop.now
            deliver(event)
            // After a stop, the loop that `taken` continues on may have shut down.
            guard owner.value.handler != nil else { return }
            owner.value.linkWork += eventLoop.now - start
            guard owner.value.linkWork >= TransportLimits.linkWorkAtOnce else { return taken() }
            owner.value.pausedLinks.append(taken)
            // The pause counts from the last event that was already queued.
            owner.value.endOfPause?.cancel()
            owner.value.endOfPause = eventLoop.scheduleTask(in: TransportLimits.linkPause) {
                self.resumeLinks()
            }
        }
    }

    private func resumeLinks() {
        owner.value.linkWork = .zero
        for taken in exchange(&owner.value.pausedLinks, with: []) { taken() }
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
        owner.value.pausedLinks = []
    }

    private func deliver(_ event: TransportEvent) {
        let handler = owner.value.handler
        handler?(event)
    }
}
