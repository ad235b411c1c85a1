public import BylineClient
internal import Crypto
internal import Synchronization

/// Keeps one session open through restarts of the daemon, until the link is dropped.
public final class SessionLink: Sendable {
    private final class Connections: Sendable {
        let state = Mutex((count: 0, isOpen: false))
    }

    /// The session's id.
    public let id: String
    private let connections = Connections()
    private let task: Task<Void, Never>

    /// A new session id.
    public static var randomID: String {
        (0..<16).map { _ in UInt8.random(in: .min ... .max) }.hexadecimal
    }

    /// Returns the session id that every process derives from `seed`.
    public static func id(from seed: String) -> String {
        SHA256.hash(data: Array(seed.utf8)).prefix(16).hexadecimal
    }

    /// Opens the session that a request names, and passes each of its events to `handler`.
    public init(
        _ request: SessionRequest, client: DaemonClient,
        handler: @escaping @Sendable (Event) async -> Void = { _ in }
    ) {
        id = request.session ?? ""
        task = Task { [connections] in
            repeat {
                do {
                    for try await event in try await client.session(with: request) {
                        if event.name == .session {
                            connections.state.withLock { $0 = ($0.count + 1, true) }
                        }
                        await handler(event)
                    }
                } catch {}
                connections.state.withLock { $0.isOpen = false }
            } while (try? await Task.sleep(for: FolderLimits.retry)) != nil
        }
    }

    /// - Parameter purpose: decides the session's id, so that a restarted watcher continues it.
    convenience init(
        for purpose: String, client: DaemonClient, wake: @escaping @Sendable () -> Void
    ) {
        let id = Self.id(from: "byline folder\n\(client.socketPath)\n\(purpose)")
        self.init(SessionRequest(session: id), client: client) { if $0.name == .session { wake() } }
    }

    deinit { task.cancel() }

    /// The number of the open connection; nil while there is none.
    public var connection: Int? { connections.state.withLock { $0.isOpen ? $0.count : nil } }

    /// Waits until the session is open, or the time is over.
    public func waitUntilOpen(for timeout: Duration) async {
        let end = ContinuousClock.now + timeout
        while connection == nil, .now < end, (try? await Task.sleep(for: .milliseconds(2))) != nil {
        }
    }
}
