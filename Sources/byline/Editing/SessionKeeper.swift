internal import BylineClient

/// An update from a session's event stream.
enum SessionUpdate {
    /// An event about the session or its locks. On every connection, the first event confirms that
    /// the session is open and lists its articles.
    case event(Event)
    /// The daemon is not responding; the connection will be retried.
    case disconnected(ClientError)
    /// The article is now held. Earlier updates refer to earlier claims.
    case held
}

/// Keeps one session open across daemon restarts.
struct SessionKeeper: Sendable {
    let client: DaemonClient
    /// The name of the agent that uses the session; nil for a person.
    var agent: String?

    /// Opens a session, runs `body`, and ends the session. `body` receives the session id, the
    /// stream of updates, and a continuation with which it can add updates.
    func run(
        _ body: (
            String, AsyncStream<SessionUpdate>, AsyncStream<SessionUpdate>.Continuation
        ) async throws -> Int32
    ) async throws -> Int32 {
        let (updates, continuation) = AsyncStream<SessionUpdate>.makeStream()
        async let _: Void = maintainConnection(reporting: continuation)
        let session = try await opened(updates)
        let code = try await body(session, updates, continuation)
        // If the daemon is unavailable, it expires the session by itself later.
        _ = try? await client.endSession(session)
        return code
    }

    private func opened(_ updates: AsyncStream<SessionUpdate>) async throws -> String {
        for await first in updates {
            if case .disconnected(let error) = first { throw error }
            if case .event(let event) = first, let session = event.session { return session }
        }
        throw CancellationError()
    }

    private func maintainConnection(reporting updates: AsyncStream<SessionUpdate>.Continuation)
        async
    {
        var id: String?
        while !Task.isCancelled {
            do {
                for try await event in try await client.session(id, agent: agent) {
                    if event.name == .session { id = event.session }
                    updates.yield(.event(event))
                }
            } catch let error as ClientError {
                guard !Task.isCancelled else { return }
                updates.yield(.disconnected(error))
            } catch {
                return
            }
            guard (try? await Task.sleep(for: CommandLimits.reconnect)) != nil else { return }
        }
    }
}
