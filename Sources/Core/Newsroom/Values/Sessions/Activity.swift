internal import Replication

/// The user activity on a member's machine, as reported in its beacons.
public struct Activity: Hashable, Sendable, Codable {
    /// Whether the machine's users are idle, as far as is known.
    public let isIdle: Bool
    /// The time since the last user activity, in whole minutes.
    public let ago: Span
    /// The articles that are open there but not held, sorted; at most `NewsroomLimits.viewed`.
    public let viewing: [ArticleID]

    public init(isIdle: Bool, ago: Span, viewing: [ArticleID]) {
        self.isIdle = isIdle
        self.ago = ago
        self.viewing = viewing
    }
}

public struct ActivityReport: Hashable, Sendable, Codable {
    /// True if the user has just been active; false if the user has left the machine.
    public let isActive: Bool
    /// The articles that the session has open; at most `NewsroomLimits.viewed`.
    public let viewing: [ArticleID]

    public init(isActive: Bool, viewing: [ArticleID]) {
        self.isActive = isActive
        self.viewing = viewing
    }
}
