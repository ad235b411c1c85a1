import APITestSupport

@testable import LocalAPI

extension TestServer {
    /// Runs `body` with a server whose board listens on a free port.
    static func runBoard(
        pace: StreamLimits = StreamLimits(),
        keys: BoardKeys = BoardKeys(),
        _ body: @Sendable (TestServer, Browser) async throws -> Void
    ) async throws {
        let board = Board(ports: [0], allowing: [], keys: keys)
        try await run(pace: pace, board: board) { server async throws in
            try await body(server, Browser(of: server.board))
        }
    }
}
