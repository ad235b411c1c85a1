/// An update from a session's event stream.
package enum SessionUpdate: Sendable {
    /// An event about the session or its locks. On every connection, the first event confirms that
    /// the session is open and lists its articles.
    case event(Event)
    /// The daemon is not responding; the connection will be retried.
    case disconnected(ClientError)
    /// The article is now held. Earlier updates refer to earlier claims.
    case held
}

/// Keeps one session open across daemon restarts.
package struct SessionKeeper: Sendable {
    let client: DaemonClient
    /// The name of the agent that uses the session; nil for a person.
    let agent: String?

    package init(client: DaemonClient, agent: String? = nil) {
        self.client = client
        self.agent = agent
    }

    /// Opens a session, runs `body`, and ends the session, also if `body` fails. `body` receives
    /// the session id, the stream of updates, and a continuation with which it can add updates.
    package func run<Value>(
        _ body: (
            String, AsyncStream<SessionUpdate>, AsyncStream<SessionUpdate>.Continuation
        ) async throws -> Value
    ) async throws -> Value {
        let (updates, continuation) = AsyncStream<SessionUpdate>.makeStream()
        let link = SessionLink(agent: agent, client: client) { update in
            switch update {
            case .item(let event): continuation.yield(.event(event))
            case .interrupted(let error): if let error { continuation.yield(.disconnected(error)) }
            }
        }
        for await first in updates {
            if case .disconnected(let error) = first { throw error }
            break
        }
        try Task.checkCancellation()
        let outcome: Result<Value, any Error>
        do {
            outcome = .success(try await body(link.id, updates, continuation))
        } catch {
            outcome = .failure(error)
        }
        // If the daemon is unavailable, it expires the session by itself later.
        _ = try? await client.endSession(link.id)
        withExtendedLifetime(link) {}
        return try outcome.get()
    }
}
