internal import Glibc
internal import Logging
internal import NIOCore
internal import NIOSSL
internal import NewsroomValues
internal import Replication

/// Manages all links: handshakes, sending and receiving frames, and teardown.
///
/// The owner receives one event per link at a time, so a flood backs up in the sender's socket and
/// not in the owner's loop. Strangers, whose keys are not in the roster, share a few links and one
/// rate limit, so they cannot starve members.
final class Links {
    let eventLoop: any EventLoop
    let sink: EventSink
    private let identity: TLSIdentity
    private let logger: Logger
    private var open: [LinkID: Link] = [:]
    private var lastNumber: UInt64 = 0
    /// The keys in the roster.
    private var members: Set<MemberID> = []
    private var budget = StrangerRateLimiter()
    /// The strangers' links that are waiting for the rate limit.
    private var waiting: [Link] = []
    private var isServing = false
    /// The TLS context and the handler for pairing links, set only while such links are accepted.
    ///
    /// While it is nil, a handshake does not offer the pairing protocol.
    var door: (context: NIOSSLContext, admit: (PairingLink) -> Void)?

    init(eventLoop: any EventLoop, identity: TLSIdentity, sink: EventSink, logger: Logger) {
        self.eventLoop = eventLoop
        self.identity = identity
        self.sink = sink
        self.logger = logger
    }

    /// Updates the set of members, and resumes the waiting links of peers that have just become
    /// members.
    func updateMembers(_ members: Set<MemberID>) {
        self.members = members
        let admitted = waiting.filter { !isStranger($0) }
        waiting.removeAll { !isStranger($0) }
        for link in admitted { release(link) }
        for link in open.values { deliverNext(of: link) }
    }

    /// Starts the handshake on an inbound connection. A connection over the limits is counted as a
    /// drop. If this throws, the caller must close the connection.
    func accept(_ channel: any Channel) throws {
        // The remote address is unavailable if the peer has already disconnected.
        guard let endpoint = channel.remoteAddress.flatMap(Endpoint.init(address:)) else {
            sink.drop(.handshakeFailed)
            throw ChannelError.ioOnClosedChannel
        }
        guard !budget.isOverdrawn(by: endpoint.host, at: .now()) else {
            sink.drop(.tooManyHandshakes)
            throw ChannelError.ioOnClosedChannel
        }
        let unknown = open.values.filter { !$0.isDialled && $0.isHandshaking }
        guard
            makeRoom(
                for: endpoint.host, among: unknown, atMost: TransportLimits.inboundHandshakes,
                else: .tooManyHandshakes)
        else { throw ChannelError.ioOnClosedChannel }
        try adopt(channel, with: endpoint, isDialled: false) {}
    }

    /// Starts the handshake on a connection, and calls `settled` when it has succeeded or failed.
    func adopt(
        _ channel: any Channel, with endpoint: Endpoint, isDialled: Bool,
        settled: @escaping () -> Void
    ) throws {
        lastNumber += 1
        let id = LinkID(lastNumber)
        let deadline = eventLoop.assumeIsolated().scheduleTask(
            in: TransportLimits.handshakeTimeout
        ) { [weak self] in
            guard let self, let link = open[id] else { return }
            tearDown(link, reason: "the TLS handshake timed out")
        }
        let link = Link(
            id: id, channel: channel, endpoint: endpoint, isDialled: isDialled, deadline: deadline,
            settled: settled)
        open[id] = link
        do {
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHandler(try tlsHandler(for: link))
            try pipeline.addHandler(ByteToMessageHandler(FrameDecoder()))
            try pipeline.addHandler(LinkHandler(link: link, links: self))
        } catch {
            tearDown(link, reason: "\(error)")
            open[id] = nil
            throw error
        }
    }

    /// Sends a frame, or drops and counts it. Closes a link that has too much unsent data.
    func send(_ payload: [UInt8], to id: LinkID) {
        guard let link = open[id], link.isUp else { return sink.drop(.unknownLink) }
        guard !payload.isEmpty, payload.count <= NewsroomLimits.frameBytes else {
            return sink.drop(.unsendableFrame)
        }
        let size = FrameDecoder.headerBytes + payload.count
        guard link.unsentBytes + size <= TransportLimits.unsentBytesPerLink else {
            sink.drop(.slowReader)
            return tearDown(
                link, reason: "the peer reads too slowly: \(link.unsentBytes) bytes unsent")
        }
        link.unsentBytes += size
        sink.count { $0.tcpSent.count(bytes: size) }
        let frame = FrameDecoder.frame(payload, allocator: link.channel.allocator)
        link.channel.writeAndFlush(frame).assumeIsolated().whenComplete { _ in
            link.unsentBytes -= size
        }
    }

    func close(_ id: LinkID, reason: String) {
        guard let link = open[id], link.isUp else { return }
        tearDown(link, reason: reason)
    }

    /// Closes all links. Each future completes when its connection has closed.
    func closeAll() -> [EventLoopFuture<Void>] {
        open.values.map { link in
            // A pairing link counts as over while its connection is open.
            if link.isOver { link.channel.close(promise: nil) }
            tearDown(link, reason: "the transport is stopping")
            return link.channel.closeFuture
        }
    }

    /// Pauses the delivery of a link's events until a matching call of `release`.
    func hold(_ id: LinkID) { open[id]?.holds += 1 }

    /// Ends a `hold`.
    ///
    /// - Parameter verifications: The number of signatures verified for the link during the hold.
    func release(_ id: LinkID, after verifications: Int) {
        guard let link = open[id] else { return }
        if isStranger(link) {
            budget.spend(verifications, on: link.endpoint.host, at: .now())
        }
        release(link)
    }

    private func tlsHandler(for link: Link) throws -> NIOSSLHandler {
        let verify = TLSIdentity.verification { link.claimedPeer = $0 }
        return link.isDialled
            ? try NIOSSLClientHandler(
                context: identity.client, serverHostname: nil, customVerificationCallback: verify)
            : NIOSSLServerHandler(
                context: door?.context ?? identity.server, customVerificationCallback: verify)
    }
}

/// Admission control.
extension Links {
    private func isStranger(_ link: Link) -> Bool {
        link.claimedPeer.map { !members.contains($0) } ?? true
    }

    private func chargeHandshake(of link: Link) {
        link.isCharged = true
        budget.spendHandshake(on: link.endpoint.host, at: .now())
    }

    /// Returns whether to keep a link whose peer has authenticated. May evict another link.
    private func admits(_ link: Link, of peer: MemberID) -> Bool {
        guard isStranger(link) else {
            let others = open.values.filter { $0.isUp && $0.claimedPeer == peer }
            // Keep the newest links: older ones may belong to instances that have exited.
            if others.count >= TransportLimits.linksPerMember,
                let oldest = others.min(by: { $0.id < $1.id })
            {
                sink.drop(.tooManyLinksOfMember)
                tearDown(oldest, reason: "the same member has opened newer links")
            }
            return true
        }
        return makeRoom(
            for: link.endpoint.host, among: open.values.filter { $0.isUp && isStranger($0) },
            atMost: NewsroomLimits.strangersLinks, else: .tooManyStrangers)
    }

    /// Returns whether another connection from `host` fits, evicting one of `links` if `FairShare`
    /// allows it.
    private func makeRoom(
        for host: String, among links: [Link], atMost limit: Int, else drop: TransportDrop
    ) -> Bool {
        guard links.count >= limit else { return true }
        sink.drop(drop)
        let oldestFirst = links.sorted { $0.id < $1.id }
        let hosts = oldestFirst.map(\.endpoint.host)
        guard let place = FairShare.displaced(by: host, among: hosts) else { return false }
        tearDown(oldestFirst[place], reason: "evicted to make room for another host", .abrupt)
        return true
    }
}

/// Events from a link's pipeline.
extension Links {
    func handshakeCompleted(_ link: Link, applicationProtocol: String?) {
        guard link.isHandshaking else { return }
        if applicationProtocol == TLSIdentity.pairingProtocol, let door,
            let peer = link.claimedPeer, let pairing = try? PairingLink(link.channel, peer: peer)
        {
            chargeHandshake(of: link)
            link.settle(into: .over)
            return door.admit(pairing)
        }
        // A resumed session would have no certificate, but this node never offers resumption.
        guard let peer = link.claimedPeer,
            applicationProtocol == TLSIdentity.applicationProtocol
        else {
            return tearDown(link, reason: "the other side does not speak byline/1")
        }
        if isStranger(link), !link.isDialled { chargeHandshake(of: link) }
        guard admits(link, of: peer) else {
            return tearDown(link, reason: "too many links to non-members", .abrupt)
        }
        link.settle(into: .up)
        deliver(
            .linkUp(link.id, peer: peer, endpoint: link.endpoint, dialled: link.isDialled),
            of: link)
    }

    func received(_ payload: ByteBuffer, on link: Link) {
        guard link.isUp else { return }
        sink.count { $0.tcpReceived.count(bytes: FrameDecoder.headerBytes + payload.readableBytes) }
        guard payload.readableBytes > 0 else {
            sink.drop(.emptyFrame)
            return tearDown(link, reason: "the peer sent an empty frame", .afterPendingEvents)
        }
        deliver(.frame(link.id, Array(payload.readableBytesView)), of: link)
    }

    func failed(_ link: Link, error: any Error) {
        if error is FrameDecoder.OversizedFrame, link.isUp { sink.drop(.oversizedFrame) }
        let code = (error as? IOError)?.errnoCode
        let isReset =
            code == ECONNRESET || code == EPIPE || error as? NIOSSLError == .uncleanShutdown
        tearDown(link, reason: Self.describe(error), isReset ? .byPeer : .afterPendingEvents)
    }

    func closed(_ link: Link) {
        tearDown(link, reason: "the other side closed it", .byPeer)
        link.isClosed = true
        deliverNext(of: link)
    }
}

/// Delivery of events to the owner.
extension Links {
    private func deliver(_ event: TransportEvent, of link: Link) {
        link.append(event)
        deliverNext(of: link)
    }

    /// Delivers a link's next event, unless the owner is still handling the previous one. A
    /// stranger's event also waits for the rate limit.
    private func deliverNext(of link: Link) {
        guard link.holds == 0 else { return }
        guard link.hasPendingEvents else {
            if link.isClosed { open[link.id] = nil }
            return
        }
        let isStranger = isStranger(link)
        if isStranger, let wait = budget.wait(at: .now()) {
            link.holds += 1
            waiting.append(link)
            if !isServing { resumeStrangers(in: wait) }
            return
        }
        guard let event = link.next(ofStranger: isStranger) else { return }
        if isStranger { budget.spend(1, on: link.endpoint.host, at: .now()) }
        link.holds += 1
        let bound = NIOLoopBound((self, link), eventLoop: eventLoop)
        sink.enqueue(event) {
            bound.eventLoop.execute {
                let (links, link) = bound.value
                links.release(link)
            }
        }
    }

    /// Resumes the waiting strangers' links one at a time, as the rate limit allows.
    private func resumeStrangers(in time: TimeAmount) {
        isServing = true
        eventLoop.assumeIsolated().scheduleTask(in: time) {
            if let wait = self.budget.wait(at: .now()) { return self.resumeStrangers(in: wait) }
            let hosts = self.waiting.map(\.endpoint.host)
            guard let place = self.budget.leastCostly(of: hosts) else {
                self.isServing = false
                return
            }
            self.release(self.waiting.remove(at: place))
            self.resumeStrangers(in: .zero)
        }
    }

    private func release(_ link: Link) {
        link.holds -= 1
        deliverNext(of: link)
    }

    /// How a link ends.
    private enum CloseMode {
        /// This node closes the link, and discards undelivered events.
        case local
        /// Like `local`, but without waiting for the peer's TLS shutdown.
        case abrupt
        /// Pending events are delivered before `linkDown`.
        case afterPendingEvents
        /// Like `afterPendingEvents`, for a connection that the other side closed or reset.
        case byPeer
    }

    /// Reports the end of the link once, and starts closing its connection.
    private func tearDown(_ link: Link, reason: String, _ ending: CloseMode = .local) {
        guard !link.isOver else { return }
        let wasHeardOf = link.isUpDelivered
        let keepsEvents = ending == .afterPendingEvents || ending == .byPeer
        if !wasHeardOf || !keepsEvents { link.discardPendingEvents() }
        link.settle(into: .over)
        if ending == .abrupt {
            link.channel.closeAbruptly()
        } else {
            link.channel.close(promise: nil)
        }
        if wasHeardOf {
            let end = TransportEvent.linkDown(
                link.id, reason: reason, isClosedByPeer: ending == .byPeer)
            if keepsEvents { deliver(end, of: link) } else { sink.enqueue(end) }
        } else if link.isDialled {
            sink.enqueue(.dialFailed(link.endpoint, .failed(reason)))
        } else if !link.isCharged {
            chargeHandshake(of: link)
            logger.debug("handshake with \(link.endpoint) failed: \(reason)")
            sink.drop(.handshakeFailed)
        }
    }

    private static func describe(_ error: any Error) -> String {
        switch error {
        case NIOSSLError.uncleanShutdown: "the connection broke"
        case NIOSSLError.handshakeFailed(let cause): "the TLS handshake failed: \(cause)"
        default: "\(error)"
        }
    }
}
