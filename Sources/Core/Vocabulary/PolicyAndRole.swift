/// The rule by which a newsroom decides claims, chosen when the newsroom is created.
public enum LockPolicy: String, Hashable, Sendable, Codable {
    /// A claim never blocks; conflicts are resolved when a partition heals.
    case advisory
    /// A claim counts only after a majority has acknowledged it.
    case quorum
}

/// A member's permissions.
public enum Role: String, Hashable, Sendable, Codable {
    /// Can claim and release articles.
    case editor
    /// Can also invite and remove members, and appoint other admins.
    case admin
}
