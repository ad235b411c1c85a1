public import Replication

/// The user activity on a member's machine, as reported in its beacons.
public struct Activity: Hashable, Sendable, Codable {
    /// Whether the machine's users are idle, as far as is known.
    public let isIdle: Bool
    /// The time since the last user activity, in whole minutes.
    public let ago: Span
    /// The articles that are open there but not held, sorted; at most `NewsroomLimits.viewed`.
    public let viewing: [ArticleID]

    /// Creates an activity value.
    public init(isIdle: Bool, ago: Span, viewing: [ArticleID]) {
        self.isIdle = isIdle
        self.ago = ago
        self.viewing = viewing
    }
}

/// A session's report of its user's activity.
public struct ActivityReport: Hashable, Sendable, Codable {
    /// True if the user has just been active; false if the user has left the machine.
    public let isActive: Bool
    /// The articles that the session has open; at most `NewsroomLimits.viewed`.
    public let viewing: [ArticleID]

    /// Creates a report.
    public init(isActive: Bool, viewing: [ArticleID]) {
        self.isActive = isActive
        self.viewing = viewing
    }
}

extension NewsroomState {
    /// Counts a save check as user activity, because a save is about to follow. An agent's lock
    /// does not count.
    mutating func noteSaving(of article: ArticleID) {
        guard let lock = lockTable.lock(of: article), lock.member == member,
            !isAgentClaim(lock)
        else { return }
        sessionTable.recordActivity(at: moment)
    }

    /// Returns a member's current activity; nil if it is unknown.
    public func activity(of other: MemberID) -> Activity? {
        if other == member { return sessionTable.activity(at: moment) }
        return detector.currentBeacon(of: other)?.activity
    }

    /// Returns when a member was last active, by this machine's wall clock.
    public func lastActive(_ other: MemberID) -> WallTime? {
        guard let activity = activity(of: other) else { return nil }
        let heard = other == member ? now.wall : detector.peers[other]?.heardWall ?? now.wall
        return WallTime(
            millisecondsSinceEpoch: heard.millisecondsSinceEpoch &- activity.ago.milliseconds)
    }
}
