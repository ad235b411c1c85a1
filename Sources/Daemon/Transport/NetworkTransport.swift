internal import Crypto
public import Logging
public import NIOCore
public import NewsroomValues
public import Replication

/// Carries bytes between daemons without interpreting them: datagrams over multicast, and frames
/// over TCP links with TLS 1.3, on which both sides authenticate with their member keys.
///
/// It uses two event loops. The owner runs on the first, makes all calls except `start` and `stop`
/// there, and receives events there one at a time. Events are never delivered during a call to the
/// transport; an event that a call causes is delivered afterwards. Links run on the second loop, so
/// that strangers' handshakes cannot delay the owner.
public final class NetworkTransport: Sendable {
    private let eventLoop: any EventLoop
    private let sink: EventSink
    private let core: NIOLoopBoundBox<TransportCore>
    private let links: NIOLoopBoundBox<LinkCore>

    /// Creates a transport without starting it. `handler` is called on `eventLoop` until `stop`.
    /// Throws `TransportError.unusableIdentity`.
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

    /// Starts listening and multicasting, and returns the bound TCP port. The first
    /// `interfacesChanged` may arrive before this returns. Throws if the port cannot be bound, or
    /// if the transport was already started.
    public func start() async throws(TransportError) -> UInt16 {
        do {
            return try await eventLoop.flatSubmit { [core] in core.value.start() }.get()
        } catch let error as TransportError {
            throw error
        } catch {
            throw .cannotListen(port: 0, reason: "\(error)")
        }
    }

    /// Stops the transport and its events. Frames already sent have 200 ms to be flushed. Returns
    /// when every socket is closed. Safe to call repeatedly.
    public func stop() async {
        // The future never fails: it waits for the sockets to close, and ignores their errors.
        try? await eventLoop.flatSubmit { [core] in core.value.stop() }.get()
    }

    /// The counts of sent, received and dropped traffic.
    public var counters: TransportCounters { sink.counters }

    /// Updates the set of members. Every other peer is a stranger, whose links and frames are
    /// strictly limited. Call it on the event loop.
    public func update(members: Set<MemberID>) {
        onLinks { $0.links.updateMembers(members) }
    }

    /// Pauses a link's events while its last frame is being processed. Call it on the event loop,
    /// from the handler for that frame.
    public func hold(_ link: LinkID) {
        onLinks { $0.links.hold(link) }
    }

    /// Resumes a link's events after `hold`. Call it on the event loop.
    ///
    /// - Parameter verifications: The number of signatures verified. For a stranger, they count
    ///   against `TransportLimits.strangersVerifications`.
    public func release(_ link: LinkID, after verifications: Int) {
        onLinks { $0.links.release(link, after: verifications) }
    }

    /// Multicasts a datagram on every usable interface, over IPv4 or IPv6. A datagram above
    /// `NewsroomLimits.datagramBytes` is dropped and counted. This node receives its own datagrams
    /// too. Call it on the event loop.
    public func multicast(_ bytes: [UInt8]) {
        sink.duringCall { core.value.multicast.send(bytes) }
    }

    /// Checks now whether the machine is on another network, and reports `networkChanged` if so.
    /// Otherwise a new gateway behind the same address is noticed within 10 s. Call it on the event
    /// loop, after `start`.
    public func checkNetwork() {
        sink.duringCall { core.value.multicast.rescan() }
    }

    /// Sends a frame of 1 to `NewsroomLimits.frameBytes` bytes. A frame of another size, or for a
    /// link that is not up, is dropped and counted. A link with more than
    /// `TransportLimits.unsentBytesPerLink` unsent bytes is closed. Call it on the event loop.
    public func send(_ bytes: [UInt8], to link: LinkID) {
        onLinks { $0.links.send(bytes, to: link) }
    }

    /// Dials `endpoint`, which results in exactly one `linkUp` or `dialFailed`. Dials beyond
    /// `TransportLimits.dialsAtOnce` are queued. Call it on the event loop.
    public func dial(_ endpoint: Endpoint) {
        onLinks { $0.dialler.dial(endpoint) }
    }

    /// Closes a link after flushing its frames, and reports `linkDown` with `reason`. Does nothing
    /// if the link is not up. Call it on the event loop.
    public func close(_ link: LinkID, reason: String) {
        onLinks { $0.links.close(link, reason: reason) }
    }

    /// Starts accepting pairing links, and passes each to `admit`, which must close it.
    package func openDoor(_ admit: @escaping @Sendable (PairingLink) -> Void) {
        onLinks { $0.openDoor(admit) }
    }

    package func closeDoor() { onLinks { $0.links.door = nil } }

    private func onLinks(_ body: @escaping @Sendable (LinkCore) -> Void) {
        links.eventLoop.execute { [links] in body(links.value) }
    }
}
