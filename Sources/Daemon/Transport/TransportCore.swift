internal import Logging
internal import NIOCore

/// Composes the parts of a transport. Confined to the owner's event loop; the links run on their
/// own loop.
final class TransportCore {
    let multicast: Multicast

    private let sink: EventSink
    private let links: NIOLoopBoundBox<LinkCore>
    private let eventLoop: any EventLoop
    private var started = false
    private var stopped: EventLoopFuture<Void>?

    init(
        configuration: TransportConfiguration, eventLoop: any EventLoop, sink: EventSink,
        links: NIOLoopBoundBox<LinkCore>, logger: Logger
    ) {
        self.eventLoop = eventLoop
        self.sink = sink
        self.links = links
        multicast = Multicast(
            configuration: configuration, eventLoop: eventLoop, sink: sink, logger: logger
        ) { interfaces in
            links.eventLoop.execute { links.value.listener.updateInterfaces(interfaces) }
        }
    }

    /// Starts listening, then joins the multicast groups. Returns the TCP port, or fails with a
    /// `TransportError`.
    func start() -> EventLoopFuture<UInt16> {
        guard !started, stopped == nil else {
            return eventLoop.makeFailedFuture(TransportError.alreadyStarted)
        }
        started = true
        let listening = links.eventLoop.flatSubmit { [links] in links.value.listen() }
        return listening.hop(to: eventLoop).assumeIsolated().map { port in
            if self.stopped == nil { self.multicast.start() }
            return port
        }.nonisolated()
    }

    /// Closes all sockets. The future completes when they have closed.
    func stop() -> EventLoopFuture<Void> {
        if let stopped { return stopped }
        sink.stopDelivering()
        let unlinked = links.eventLoop.flatSubmit { [links] in links.value.stop() }
        let closing = [unlinked.hop(to: eventLoop)] + multicast.stop()
        let done = EventLoopFuture.andAllComplete(closing, on: eventLoop)
        stopped = done
        return done
    }
}
