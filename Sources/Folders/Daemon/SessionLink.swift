internal import BylineClient
internal import Crypto
internal import Synchronization

/// Keeps one session open through restarts of the daemon, until the link is dropped.
final class SessionLink: Sendable {
    private final class Connections: Sendable {
        let state = Mutex((count: 0, isOpen: false))
    }

    let id: String
    private let connections = Connections()
    private let task: Task<Void, Never>

    /// - Parameter purpose: decides the session's id, so that a restarted watcher continues it.
    init(for purpose: String, client: DaemonClient, wake: @escaping @Sendable () -> Void) {
        let seed = "byline folder\n\(client.socketPath)\n\(purpose)"
        id = SHA256.hash(data: Array(seed.utf8)).prefix(16).hexadecimal
        task = Task { [id, connections] in
            repeat {
                try? await Self.follow(id, client) {
                    connections.state.withLock { $0 = ($0.count + 1, true) }
                    wake()
                }
                connections.state.withLock { $0.isOpen = false }
            } while (try? await Task.sleep(for: FolderLimits.retry)) != nil
        }
    }

    deinit { task.cancel() }

    /// The number of the open connection; nil while there is none.
    var connection: Int? { connections.state.withLock { $0.isOpen ? $0.count : nil } }

    private static func follow(_ id: String, _ client: DaemonClient, opened: () -> Void)
        async throws
    {
        for try await event in try await client.session(id) where event.name == .session {
            opened()
        }
    }
}
