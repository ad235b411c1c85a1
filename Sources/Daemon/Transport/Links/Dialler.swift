internal import NIOCore
internal import NIOPosix
internal import NewsroomValues

/// Opens outgoing connections, at most `TransportLimits.dialsAtOnce` at a time, and queues the
/// rest.
final class Dialler {
    private let links: Links
    private var waiting: [Endpoint] = []
    private var running = 0
    private var connecting: [ObjectIdentifier: any Channel] = [:]
    private var stopped = false

    init(links: Links) { self.links = links }

    /// Starts or queues a dial. Each dial ends in exactly one `linkUp` or `dialFailed`.
    func dial(_ endpoint: Endpoint) {
        guard !stopped else { return }
        if running < TransportLimits.dialsAtOnce {
            connect(to: endpoint)
        } else if waiting.count < TransportLimits.dialsQueued {
            waiting.append(endpoint)
        } else {
            links.sink.enqueue(
                .dialFailed(
                    endpoint,
                    .failed("\(TransportLimits.dialsQueued) dials are queued: try again later")))
        }
    }

    /// Discards queued dials and cancels those in progress. Each future completes when its
    /// connection has closed.
    func stop() -> [EventLoopFuture<Void>] {
        stopped = true
        waiting = []
        return connecting.values.map { channel in
            channel.close(promise: nil)
            return channel.closeFuture
        }
    }

    private func connect(to endpoint: Endpoint) {
        running += 1
        let bound = NIOLoopBound(self, eventLoop: links.eventLoop)
        let bootstrap = ClientBootstrap(group: links.eventLoop)
            .connectTimeout(TransportLimits.dialTimeout)
            .linkOptions()
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try bound.value.track(channel) }
            }
        let connection: EventLoopFuture<any Channel>
        do {
            if let address = try endpoint.literalAddress() {
                connection = bootstrap.connect(to: address)
            } else {
                connection = bootstrap.connect(host: endpoint.host, port: Int(endpoint.port))
            }
        } catch {
            connection = links.eventLoop.makeFailedFuture(error)
        }
        connection.assumeIsolated().whenComplete { self.connected(endpoint, $0) }
    }

    /// Tracks a channel while it connects, so that `stop` can close it.
    private func track(_ channel: any Channel) throws {
        guard !stopped else { throw ChannelError.ioOnClosedChannel }
        let key = ObjectIdentifier(channel)
        connecting[key] = channel
        channel.closeFuture.assumeIsolated().whenComplete { _ in self.connecting[key] = nil }
    }

    private func connected(_ endpoint: Endpoint, _ result: Result<any Channel, any Error>) {
        switch result {
        case .failure(let error):
            links.sink.enqueue(.dialFailed(endpoint, DialFailure(error)))
            settled()
        case .success(let channel):
            connecting[ObjectIdentifier(channel)] = nil
            guard !stopped else { return channel.close(promise: nil) }
            // Start TLS only on the connection that succeeded. A host name's addresses are tried in
            // parallel (Happy Eyeballs, RFC 8305).
            try? links.adopt(channel, with: endpoint, isDialled: true) { self.settled() }
        }
    }

    private func settled() {
        running -= 1
        guard !waiting.isEmpty, !stopped else { return }
        connect(to: waiting.removeFirst())
    }
}
