/// A call that also fits the method that returns ``Event`` values resolves to that method. A type
/// annotation selects these: `let events: WatchEvents = try await client.events()`.
@available(*, deprecated, message: "use the method that returns Event values")
extension DaemonClient {
    /// `GET /v1/events`, for one desk or for all.
    @_disfavoredOverload
    public func events(desk: String? = nil) async throws(ClientError) -> WatchEvents {
        WatchEvents(stream: try await stream("/v1/events" + queryText([("desk", desk)])))
    }

    /// `POST /v1/sessions`: keeps a session open for as long as its events are read.
    @_disfavoredOverload
    public func session(
        _ id: String? = nil, agent: String? = nil
    ) async throws(ClientError) -> WatchEvents {
        WatchEvents(
            stream: try await stream("/v1/sessions", SessionRequest(session: id, agent: agent)))
    }

    /// `GET /v1/notices`.
    @_disfavoredOverload
    public func notices() async throws(ClientError) -> [WatchEvent] {
        try await fetch("/v1/notices")
    }
}
