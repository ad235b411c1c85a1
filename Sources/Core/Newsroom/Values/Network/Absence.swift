internal import Replication

/// The state that a node persists so that it can judge its own claims if it restarts alone.
public struct Absence: Hashable, Sendable, Codable {
    /// Whether colleagues were present when the node was last able to tell.
    public var colleaguesPresent: Bool
    /// This member's locks that colleagues may have taken while the node was away.
    public var unverified: Set<ArticleID>

    /// Creates a record. The defaults are the cautious choice, for a disk that has no record.
    public init(colleaguesPresent: Bool = true, unverified: Set<ArticleID> = []) {
        self.colleaguesPresent = colleaguesPresent
        self.unverified = unverified
    }
}
