/// A saved version of an article.
public struct Revision: Codable, Hashable, Sendable {
    /// The name that the CMS has for it.
    public let revision: String
    /// Who saved it.
    public let by: Holder
    /// When it was recorded, by that member's clock.
    public let at: Timestamp

    /// A revision.
    public init(revision: String, by: Holder, at: Timestamp) {
        self.revision = revision
        self.by = by
        self.at = at
    }
}
