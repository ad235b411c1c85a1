internal import Crypto
public import Logging
public import NIOCore
public import Newsroom
public import Replication

/// Moves bytes between daemons and decides nothing: datagrams over multicast, frames over TCP links
/// with TLS 1.3 on which both sides have proven their member keys.
///
/// It has two event loops. Its owner lives on the first, makes all calls but `start` and `stop`
/// there, and gets every event there, one at a time. An event never comes while the owner is inside
/// a call of the transport's: what a call causes is told afterwards. The links have the other, so
/// that no stranger's handshake keeps the owner from its work.
public final class NetworkTransport: Sendable {
    private let eventLoop: any EventLoop
    private let sink: EventSink
    private let core: NIOLoopBoundBox<TransportCore>
    private let links: NIOLoopBoundBox<LinkCore>

    /// A transport that is not started. `handler` is called on `eventLoop`, until `stop`. Throws
    /// `TransportError.unusableIdentity`.
    public init(
        configuration: TransportConfiguration, eventLoop: any EventLoop,
        linksOn linkLoop: any EventLoop, logger: Logger,
        handler: sending @escaping (TransportEvent) -> Void
    ) throws(TransportError) {
        self.eventLoop = eventLoop
        sink = EventSink(eventLoop: eventLoop, handler: handler)
        links = .makeBoxSendingValue(
            try LinkCore(
                configuration: configuration, eventLoop: linkLoop, sink: sink, logger: logger),
            eventLoop: linkLoop)
        core = .makeBoxSendingValue(
            TransportCore(
                configuration: configuration, eventLoop: eventLoop, sink: sink, links: links,
                logger: logger),
            eventLoop: eventLoop)
    }

    /// Starts to listen and to multicast; gives the TCP port bound. The first `interfacesChanged`
    /// may come before this returns. Throws if the port cannot be bound, or on a second start.
    public func start() async throws(TransportError) -> UInt16 {
        do {
            return try await eventLoop.flatSubmit { [core] in core.value.start() }.get()
        } catch let error as TransportError {
            throw error
        } catch {
            throw .cannotListen(port: 0, reason: "\(error)")
        }
    }

    /// Stops: no event comes any more. Frames already sent get 200 ms to leave.
    /// Returns when every socket is closed; may be called again.
    public func stop() async {
        // The future never fails: it waits for closings, however they end.
        try? await eventLoop.flatSubmit { [core] in core.value.stop() }.get()
    }

    /// What was sent, received and dropped.
    public var counters: TransportCounters { sink.counters }

    /// Takes up who is in the roster: everybody else is a stranger, whose links are few and whose
    /// frames cost little. Call it on the event loop.
    public func follow(members: Set<MemberID>) {
        onLinks { $0.links.follow(members) }
    }

    /// Keeps back what comes next on a link, while its last frame is worked on. Call it on the
    /// event loop, while that frame is handed over.
    public func hold(_ link: LinkID) {
        onLinks { $0.links.hold(link) }
    }

    /// Goes on after `hold`. Call it on the event loop.
    ///
    /// - Parameter verifications: the signatures that were verified; a stranger's count against
    ///   `TransportLimits.strangersVerifications`.
    public func release(_ link: LinkID, after verifications: Int) {
        onLinks { $0.links.release(link, after: verifications) }
    }

    /// Multicasts up to `NewsroomLimits.datagramBytes` on every usable interface, over IPv4 and
    /// IPv6; more is dropped and counted. It comes back to us too. Call it on the event loop.
    public func multicast(_ bytes: [UInt8]) {
        sink.duringCall { core.value.multicast.send(bytes) }
    }

    /// Checks now whether the machine is on another network, and reports `networkChanged` if so.
    /// Otherwise a new gateway behind the same address is noticed within 10 s. Call it on the event
    /// loop, after `start`.
    public func checkNetwork() {
        sink.duringCall { core.value.multicast.follow() }
    }

    /// Sends a frame of 1 to `NewsroomLimits.frameBytes` bytes; others, and those for links that
    /// are not up, are dropped and counted. A link with more than
    /// `TransportLimits.unsentBytesPerLink` unsent is closed. Call it on the event loop.
    public func send(_ bytes: [UInt8], to link: LinkID) {
        onLinks { $0.links.send(bytes, to: link) }
    }

    /// Dials; ends in one `linkUp` with this endpoint or one `dialFailed`. Of more than
    /// `TransportLimits.dialsAtOnce` dials the later ones wait. Call it on the event loop.
    public func dial(_ endpoint: Endpoint) {
        onLinks { $0.dialler.dial(endpoint) }
    }

    /// Closes a link after what was sent on it; its `linkDown` carries the reason. Nothing happens
    /// if it is not up. Call it on the event loop.
    public func close(_ link: LinkID, reason: String) {
        onLinks { $0.links.close(link, reason: reason) }
    }

    private func onLinks(_ body: @escaping @Sendable (LinkCore) -> Void) {
        links.eventLoop.execute { [links] in body(links.value) }
    }
}
