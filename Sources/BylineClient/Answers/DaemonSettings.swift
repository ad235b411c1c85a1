/// The settings of a running daemon: the answer to `GET /v1/settings`.
public struct DaemonSettings: Codable, Hashable, Sendable {
    /// The settings that the daemon started with.
    public let settings: [Setting]
    /// The path of its settings file, which may not exist.
    public let file: String
    /// The names of the settings that a restart would change, because the file was edited.
    public var changed: [String] = []
    /// The error in the file that would keep the daemon from starting again, if there is one.
    public var problem: String?

    /// Settings whose file has not changed.
    public init(settings: [Setting], file: String) {
        self.settings = settings
        self.file = file
    }
}

extension DaemonClient {
    /// `GET /v1/settings`: the settings that the daemon uses, and where each comes from.
    public func settings() async throws(ClientError) -> DaemonSettings {
        try await ask("/v1/settings")
    }
}
