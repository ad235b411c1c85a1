internal import Synchronization

/// Keeps one session open through restarts of the daemon, until the link is dropped.
package final class SessionLink: Sendable {
    private final class Connections: Sendable {
        let state = Mutex((count: 0, isOpen: false, isOverLimit: false))
    }

    package let id: String
    private let connections = Connections()
    private let task: Task<Void, any Error>

    package static var randomID: String {
        (0..<32).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
    }

    /// Opens a session, and passes each update to `handler`. On every connection, the first event
    /// is `session`.
    package init(
        id: String = randomID, agent: String? = nil, isExclusive: Bool? = nil,
        client: DaemonClient, handler: @escaping @Sendable (StreamUpdate<Event>) -> Void = { _ in }
    ) {
        self.id = id
        var request = SessionRequest(session: id, agent: agent)
        request.exclusive = isExclusive
        task = Task { [connections, request] in
            try await Reconnection.follow {
                try await client.session(with: request)
            } each: { update -> Void? in
                connections.state.withLock { state in
                    switch update {
                    case .item(let event):
                        guard event.name == .session else { break }
                        state = (state.count + 1, true, false)
                    case .interrupted(.api(_, let error)?):
                        state = (state.count, false, error.error == .limit)
                    case .interrupted: state = (state.count, false, false)
                    }
                    // Under the lock, so that nobody sees a connection before its first event.
                    handler(update)
                }
                return nil
            }
        }
    }

    deinit { task.cancel() }

    /// The number of the open connection; nil while there is none.
    package var connection: Int? { connections.state.withLock { $0.isOpen ? $0.count : nil } }

    /// Whether the daemon has refused the session, because too many are open.
    package var isOverLimit: Bool { connections.state.withLock { $0.isOverLimit } }

    /// Waits until the session is open, or the time is over.
    package func waitUntilOpen(for timeout: Duration) async {
        let end = ContinuousClock.now + timeout
        while connection == nil, .now < end, (try? await Task.sleep(for: .milliseconds(2))) != nil {
        }
    }
}
