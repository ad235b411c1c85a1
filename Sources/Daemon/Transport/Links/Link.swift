internal import NIOCore
internal import NIOSSL
internal import NewsroomValues
internal import Replication

/// The state of one TCP connection, from the handshake until it closes.
final class Link {
    /// The lifecycle of a link. It never returns to an earlier phase.
    enum Phase {
        case handshaking(deadline: Scheduled<Void>)
        case up
        /// The link has ended. The connection may still be shutting down.
        case over
    }

    let id: LinkID
    let channel: any Channel
    /// The dialled endpoint as it was given, or the remote address of an inbound connection.
    let endpoint: Endpoint
    let isDialled: Bool
    var phase: Phase
    /// The key in the peer's certificate. It is authenticated once the handshake completes.
    var claimedPeer: MemberID?
    /// The bytes written to the channel that the kernel has not accepted yet.
    var unsentBytes = 0
    /// Whether the connection has closed. The link remains only until its pending events are
    /// delivered.
    var isClosed = false
    /// The number of holds that block delivery of the next event: one until the owner has handled
    /// the previous event, and one for every other reason to wait.
    var holds = 0
    /// Whether the handshake has counted against the remote host's rate limit.
    var isCharged = false
    /// Whether `linkUp` has been delivered to the owner.
    private(set) var isUpDelivered = false

    /// The memory overhead of a queued event, excluding its frame.
    private static let eventBytes = 64

    private var pendingEvents = CircularBuffer<TransportEvent>()
    private var pendingBytes = 0
    private var deliveredFrames = 0
    private var isReading = true
    /// Called once, when the handshake has succeeded or failed.
    private var settled: (() -> Void)?

    init(
        id: LinkID, channel: any Channel, endpoint: Endpoint, isDialled: Bool,
        deadline: Scheduled<Void>, settled: @escaping () -> Void
    ) {
        self.id = id
        self.channel = channel
        self.endpoint = endpoint
        self.isDialled = isDialled
        self.phase = .handshaking(deadline: deadline)
        self.settled = settled
    }

    var isUp: Bool {
        if case .up = phase { true } else { false }
    }

    var isHandshaking: Bool {
        if case .handshaking = phase { true } else { false }
    }

    var isOver: Bool {
        if case .over = phase { true } else { false }
    }

    /// Moves to the phase `next`. On leaving the handshake, cancels its deadline and calls
    /// `settled`.
    func settle(into next: Phase) {
        if case .handshaking(let deadline) = phase { deadline.cancel() }
        phase = next
        settled?()
        settled = nil
    }
}

extension Channel {
    /// Closes the connection without the TLS shutdown exchange, which would wait for the peer.
    func closeAbruptly() {
        // Defer to the loop's next iteration, because the channel's handlers may be running.
        eventLoop.execute { [self] in
            let tls = try? pipeline.syncOperations.context(handlerType: NIOSSLHandler.self)
            if let tls { tls.close(promise: nil) } else { close(promise: nil) }
        }
    }
}

// The queue of events that have not been delivered to the owner.
extension Link {
    func append(_ event: TransportEvent) {
        pendingEvents.append(event)
        if case .frame(_, let bytes) = event { pendingBytes += bytes.count + Self.eventBytes }
        updateBackpressure()
    }

    /// Dequeues the next event for the owner. At most `TransportLimits.strangersFrames` frames of a
    /// stranger are delivered. The rest wait until it is a member, or are dropped when the link
    /// ends.
    func next(ofStranger isStranger: Bool) -> TransportEvent? {
        while let event = pendingEvents.first {
            guard case .frame(_, let bytes) = event else {
                isUpDelivered = true
                return pendingEvents.removeFirst()
            }
            let isTooMuch = isStranger && deliveredFrames >= TransportLimits.strangersFrames
            if isTooMuch && isUp { return nil }
            pendingEvents.removeFirst()
            pendingBytes -= bytes.count + Self.eventBytes
            updateBackpressure()
            guard isTooMuch else {
                deliveredFrames += 1
                return event
            }
        }
        return nil
    }

    var hasPendingEvents: Bool { !pendingEvents.isEmpty }

    func discardPendingEvents() {
        pendingEvents.removeAll()
        pendingBytes = 0
    }

    /// Applies backpressure: stops reading from the socket while too many bytes await delivery.
    private func updateBackpressure() {
        let hasRoom = pendingBytes <= TransportLimits.pendingBytesPerLink
        guard hasRoom != isReading else { return }
        isReading = hasRoom
        // Fails if the connection has just closed, when the option no longer matters.
        try? channel.syncOptions?.setOption(.autoRead, value: hasRoom)
    }
}
