internal import BylineClient
package import Logging
package import NIOCore
internal import NIOPosix
public import ServiceLifecycle

/// Serves the local API over HTTP: on a Unix socket for this user's programs, and as the ``Board``
/// for this user's browsers.
///
/// A stale socket file is replaced. The caller must ensure that no other daemon listens on it.
public struct LocalServer: Service {
    private let socketPath: String
    private let api: ServedAPI
    private let version: String
    private let onListening: @Sendable () async -> Void

    /// Creates a server for `routes` and the board's routes. When run, it listens at `socketPath`
    /// and on the board's port, and calls `onListening` as soon as the socket accepts connections.
    package init(
        socketPath: String, board: Board, routes: [Route], logger: Logger,
        eventLoop: any EventLoop, pace: StreamLimits = StreamLimits(),
        version: String = Version.current,
        onListening: @escaping @Sendable () async -> Void = {}
    ) {
        self.socketPath = socketPath
        self.version = version
        api = ServedAPI(
            routes: routes + Route.board, board: board, pace: pace, logger: logger,
            eventLoop: eventLoop)
        self.onListening = onListening
    }

    /// Serves until graceful shutdown, which ends event streams and lets other responses finish.
    ///
    /// - Throws: ``Obstacle`` if the socket cannot be created.
    public func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (settled, settle) = AsyncStream<Void>.makeStream()
            let board = BoardListener(api: api)
            group.addTask { await board.run { settle.finish() } }
            // Wait for the board first, so that any client of the socket can get a board link.
            for await _ in settled {}
            defer { group.cancelAll() }
            try await runSocket()
            try await group.waitForAll()
        }
    }

    private func runSocket() async throws {
        let listener = Listener(
            responder: Responder(api: api, gate: SocketGate(version: version)),
            owner: PeerCheck.ofSocket, patience: Limits.connectionWait)
        let socket = try SocketFile(at: socketPath)
        // Remove the file, so that clients see immediately that no daemon is listening.
        defer { socket.file.remove() }
        try await listener.run { bootstrap in
            let channel = try await bootstrap.withBoundSocket(socket.descriptor).get()
            await onListening()
            return [channel]
        }
    }
}
