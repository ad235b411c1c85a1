internal import AcceptPause
package import Logging
package import NIOCore
internal import NIOHTTP1
package import NIOPosix
internal import ServiceLifecycle

/// Serves the API on one or more listening sockets, which share one limit on connections. The
/// sockets and all their connections live on the API's event loop.
package struct Listener: Sendable {
    let responder: Responder
    /// Finds a connection's user, who must be the daemon's; nil to serve everyone.
    let owner: PeerCheck.Owner?
    /// The maximum number of concurrent connections.
    var capacity = Limits.connections
    /// How long a further connection waits until it is refused; nil for no limit.
    var patience: TimeAmount?
    /// The time after which a connection is closed, even if it is in use; nil for no limit.
    var lifetime: TimeAmount?
    /// How long a client has to send each request; nil for no limit.
    var requestTime: TimeAmount?
    /// Adds the first handlers of a connection, such as TLS, or throws to close it.
    var accept: @Sendable (any Channel) throws -> Void = { _ in }

    /// Serves connections until graceful shutdown, which ends streams and lets other
    /// responses finish.
    ///
    /// - Parameter bind: binds the bootstrap to each address, and returns the listening channels.
    package func run(_ bind: (ServerBootstrap) async throws -> [any Channel]) async throws {
        let eventLoop = responder.api.eventLoop
        let connections = NIOLoopBoundBox.makeBoxSendingValue(
            Connections(capacity: capacity, patience: patience), eventLoop: eventLoop)
        let channels = try await bind(
            ServerBootstrap(group: eventLoop)
                .serverChannelOption(.backlog, value: Limits.backlog)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .serverChannelOption(.maxMessagesPerRead, value: 1)
                .serverChannelInitializer { channel in
                    eventLoop.makeCompletedFuture {
                        try AcceptPause.add(to: channel, logger: responder.api.logger)
                        try channel.pipeline.syncOperations.addHandler(connections.value)
                    }
                }
                .childChannelOption(.allowRemoteHalfClosure, value: true)
                .childChannelOption(.recvAllocator, value: Limits.readBuffer)
                .childChannelOption(.writeBufferWaterMark, value: Limits.unsentBytes)
                .childChannelInitializer { channel in
                    eventLoop.makeCompletedFuture {
                        guard connections.value.admits(channel) else {
                            return try channel.pipeline.syncOperations.addHandler(
                                Overflow(capacity: capacity))
                        }
                        try prepare(channel)
                    }
                })
        try? await gracefulShutdown()
        for channel in channels { try? await channel.close() }
        try await withTaskCancellationHandler {
            let ends = eventLoop.submit { connections.value.end(gracefully: true) }
            for end in try await ends.get() { try await end.get() }
        } onCancel: {
            eventLoop.execute { _ = connections.value.end(gracefully: false) }
        }
    }

    private func prepare(_ channel: any Channel) throws {
        try accept(channel)
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = Limits.headerBytes
        limits.maxHeaderListSize = Limits.headerBytes
        limits.maxHeaderFieldCount = Limits.headers
        var parsers: [any RemovableChannelHandler] = [
            ByteToMessageHandler(HTTPRequestDecoder(limitConfiguration: limits)),
            IdleStateHandler(readTimeout: responder.api.streams.pace.idle),
        ]
        if let owner {
            parsers.insert(PeerCheck(logger: responder.api.logger, owner: owner), at: 0)
        }
        if let requestTime { parsers.append(RequestDeadline(requestTime)) }
        if let lifetime {
            let end = channel.eventLoop.scheduleTask(in: lifetime) { channel.close(promise: nil) }
            channel.closeFuture.whenComplete { _ in end.cancel() }
        }
        try channel.pipeline.syncOperations.addHandlers(
            [HTTPResponseEncoder()] + parsers + [RequestHandler(responder, after: parsers)])
    }
}

extension Listener {
    /// Creates a listener for other machines. Only `gate` and `accept` restrict them.
    package init(
        serving routes: [Route], behind gate: any Gate, capacity: Int, requestTime: TimeAmount,
        logger: Logger, eventLoop: any EventLoop,
        accept: @escaping @Sendable (any Channel) throws -> Void
    ) {
        let api = ServedAPI(
            routes: routes, board: Board(ports: []), pace: StreamLimits(), logger: logger,
            eventLoop: eventLoop)
        self.init(
            responder: Responder(api: api, gate: gate), owner: nil, capacity: capacity,
            requestTime: requestTime, accept: accept)
    }
}
