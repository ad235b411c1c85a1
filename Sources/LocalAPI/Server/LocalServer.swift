internal import BylineClient
package import Logging
package import NIOCore
internal import NIOPosix
public import ServiceLifecycle

/// Serves the local API over HTTP: on a Unix socket for this user's programs, and as the ``Board``
/// for this user's browsers.
///
/// A socket file that a dead daemon left behind is replaced. That no other daemon listens there,
/// its caller knows.
public struct LocalServer: Service {
    private let socketPath: String
    private let api: ServedAPI
    private let version: String
    private let onListening: @Sendable () async -> Void

    /// A server that listens at `socketPath`, and where `board` says, once it runs; it serves
    /// `routes` beside the board's, and calls `onListening` as soon as the socket can be reached.
    package init(
        socketPath: String, board: Board, routes: [Route], logger: Logger,
        eventLoop: any EventLoop, pace: StreamPace = StreamPace(),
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

    /// Serves until graceful shutdown, which ends streams of events and lets other answers finish.
    ///
    /// - Throws: ``Obstacle`` when the socket cannot be made.
    public func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let (settled, settle) = AsyncStream<Void>.makeStream()
            let board = BoardListener(api: api)
            group.addTask { await board.run { settle.finish() } }
            // Whoever is answered by the socket can have a link to the board, too.
            for await _ in settled {}
            defer { group.cancelAll() }
            try await runSocket()
            try await group.waitForAll()
        }
    }

    private func runSocket() async throws {
        let listener = Listener(
            responder: Responder(api: api, gate: SocketGate(version: version)),
            owner: PeerCheck.ofSocket)
        let socket = try SocketFile(at: socketPath)
        // So that clients see at once that nobody listens.
        defer { socket.file.remove() }
        try await listener.run { bootstrap in
            let channel = try await bootstrap.withBoundSocket(socket.descriptor).get()
            await onListening()
            return [channel]
        }
    }
}
