import BylineClient
import Foundation
import Logging
import NIOPosix
import ServiceLifecycle

@testable import LocalAPI

/// A real server on a socket in a temporary directory.
struct TestServer {
    let socket: String
    let newsroom: FakeNewsroom
    let board: Board
    let client: DaemonClient
    private let group: ServiceGroup

    /// The directory of the socket.
    var home: String { String(socket.dropLast("/byline.sock".count)) }

    /// Starts a graceful shutdown and returns immediately.
    func stop() async {
        await group.triggerGracefulShutdown()
    }

    /// Ends every event stream and waits for the watcher to reconnect, which shows that it has read
    /// all published events.
    func watchersAreBack() async {
        newsroom.hub.finish()
        for await _ in newsroom.subscriptions { break }
    }

    /// Runs `body` with a server, and then stops the server.
    static func run(
        pace: StreamLimits = StreamLimits(), hub: EventHub = EventHub(),
        board: Board = Board(ports: []), socket: String? = nil, version: String = Version.current,
        routes: [Route] = [], _ body: @Sendable (TestServer) async throws -> Void
    ) async throws {
        let socket = socket ?? freshHome() + "/byline.sock"
        let home = URL(fileURLWithPath: socket).deletingLastPathComponent()
        try FileManager.default.createDirectory(at: home, withIntermediateDirectories: true)
        let newsroom = FakeNewsroom(hub: hub)
        let (listening, noteListening) = AsyncStream<Void>.makeStream()
        let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let server = LocalServer(
            socketPath: socket, board: board, routes: newsroom.routes + routes, logger: quiet,
            eventLoop: MultiThreadedEventLoopGroup.singleton.next(), pace: pace, version: version,
            onListening: { noteListening.yield() })
        let services = ServiceGroup(
            configuration: ServiceGroupConfiguration(services: [server], logger: quiet))
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { noteListening.finish() }
                try await services.run()
            }
            for await _ in listening { break }
            let client = DaemonClient(socketPath: socket)
            let running = TestServer(
                socket: socket, newsroom: newsroom, board: board, client: client,
                group: services)
            do {
                try await body(running)
            } catch {
                await services.triggerGracefulShutdown()
                throw error
            }
            await services.triggerGracefulShutdown()
            try await group.waitForAll()
        }
        try? FileManager.default.removeItem(at: home)
    }

    /// Returns a short, unused path.
    static func freshHome() -> String {
        NSTemporaryDirectory() + "byline-" + UUID().uuidString.prefix(8)
    }
}
