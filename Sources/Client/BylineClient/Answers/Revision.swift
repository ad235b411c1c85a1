/// A saved version of an article.
public struct Revision: Codable, Hashable, Sendable {
    /// Identifies one save. A revision alone does not, because an editor can save an old text
    /// again.
    public struct Reference: Codable, Hashable, Sendable {
        /// The saved revision.
        public let revision: String
        /// The save's Lamport stamp; nil if the save is not recorded.
        public let stamp: UInt64?
        /// The save's ``Revision/run``, if that is known.
        public let run: String?

        /// Creates a reference.
        public init(_ revision: String, stamp: UInt64? = nil, run: String? = nil) {
            self.revision = revision
            self.stamp = stamp
            self.run = run
        }
    }

    /// The CMS's identifier for the revision.
    public let revision: String
    /// The member who saved the revision.
    public let by: Holder
    /// When the save was recorded, by that member's clock.
    public let at: Timestamp
    /// The revision that its text was made from; nil if that is unknown.
    public var base: String?
    /// The save's Lamport stamp; nil if the save was recorded without one.
    public var stamp: UInt64?
    /// The stamp of the save of ``base``; nil if the saver had no record of it.
    public var baseStamp: UInt64?
    /// The id of the member's consecutive saves, each made from the one before, that include this
    /// one; nil if the save was recorded without a run.
    public var run: String?
    /// The save from which the first save of the ``run`` was made, if that is known.
    public var origin: Reference?

    /// Creates a revision.
    public init(revision: String, by: Holder, at: Timestamp) {
        self.revision = revision
        self.by = by
        self.at = at
    }
}
