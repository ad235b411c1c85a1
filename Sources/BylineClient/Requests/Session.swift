internal import NIOHTTP1

/// The body of `POST /v1/sessions`.
public struct SessionRequest: Codable, Hashable, Sendable {
    /// The session to come back to, 32 lower-case hexadecimal digits; nil for a new one.
    public let session: String?
    /// The program that works in it by itself; nil where a person uses it.
    public let agent: String?

    /// Creates a request.
    public init(session: String? = nil, agent: String? = nil) {
        (self.session, self.agent) = (session, agent)
    }
}

/// Where an article goes on that a session claimed.
public typealias Whereabouts = Word<SessionRequest>

extension Whereabouts {
    /// In a newer session of the same member, until that ends; nothing is released.
    public static var elsewhere: Self { named() }
    /// In the session again: the newer one has ended.
    public static var here: Self { named() }
    /// Nowhere: the member released it, or gave it away.
    public static var nowhere: Self { named() }
}

/// The answer to `DELETE /v1/sessions/{session}`.
public struct EndedSession: Codable, Hashable, Sendable {
    /// The articles that were released with it: none that another session has open, or that was
    /// claimed without one.
    public let released: [String]

    /// What a session left behind.
    public init(released: [String]) { self.released = released }
}

extension DaemonClient {
    /// `POST /v1/sessions`: opens a session, or one more connection of the session `id`, for as
    /// long as the events are read; 10 s after the last connection closed its claims are released.
    ///
    /// The first event is ``EventName/session``; what the session lost or left follows.
    ///
    /// - Parameter agent: the program that works in it by itself; nil where a person uses it.
    public func session(
        _ id: String? = nil, agent: String? = nil
    ) async throws(ClientError) -> EventStream<Event> {
        try await stream("/v1/sessions", SessionRequest(session: id, agent: agent))
    }

    /// `POST /v1/sessions/{session}/activity`: tells what the session's person does.
    public func report(
        _ activity: ActivityRequest, in session: String
    ) async throws(ClientError) {
        let path = "/v1/sessions/" + PathSegment.encode(session) + "/activity"
        let _: ActivityRequest = try await ask(path, activity)
    }

    /// `DELETE /v1/sessions/{session}`: ends a session; gives what was released with it.
    @discardableResult
    public func endSession(_ id: String) async throws(ClientError) -> [String] {
        let ended: EndedSession = try await ask(
            "/v1/sessions/" + PathSegment.encode(id), method: .DELETE)
        return ended.released
    }
}
