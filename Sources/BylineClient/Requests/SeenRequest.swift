/// The body of `POST /v1/notices/seen`.
public struct SeenRequest: Codable, Hashable, Sendable {
    /// The ids of the notices that the editor has seen.
    public let notices: [String]

    /// Creates a request.
    public init(notices: [String]) { self.notices = notices }
}

/// The answer to it.
public struct SeenNotices: Codable, Hashable, Sendable {
    /// Those that nobody had seen before; they are not shown again, by a later run either.
    public let seen: [String]

    /// Notices by their ids.
    public init(seen: [String]) { self.seen = seen }
}

extension DaemonClient {
    /// `GET /v1/notices`: what the daemon's member lost or was answered, and nobody has seen, the
    /// oldest first.
    public func notices() async throws(ClientError) -> [Event] {
        try await ask("/v1/notices")
    }

    /// `POST /v1/notices/seen`: the editor has seen these notices. Gives those that were new.
    @discardableResult
    public func see(_ notices: [String]) async throws(ClientError) -> [String] {
        let answer: SeenNotices = try await ask("/v1/notices/seen", SeenRequest(notices: notices))
        return answer.seen
    }
}
