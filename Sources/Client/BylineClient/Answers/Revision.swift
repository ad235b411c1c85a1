/// A saved version of an article.
public struct Revision: Codable, Hashable, Sendable {
    /// The CMS's identifier for the revision.
    public let revision: String
    /// The member who saved the revision.
    public let by: Holder
    /// When the save was recorded, by that member's clock.
    public let at: Timestamp
    /// The revision that its text was made from; nil if that is unknown.
    public var base: String?

    /// Creates a revision.
    public init(revision: String, by: Holder, at: Timestamp) {
        self.revision = revision
        self.by = by
        self.at = at
    }
}
