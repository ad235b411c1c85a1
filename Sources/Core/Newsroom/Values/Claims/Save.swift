public import Replication

/// A save that this node knows of.
public struct Save: Hashable, Sendable, Codable {
    /// The article.
    public let article: ArticleID
    /// The saved revision, which always has a position.
    public package(set) var revision: Revision
    /// The member whose signed entry reported it, and against whose quota it counts.
    public let reporter: MemberID
    /// When this node learned of it.
    public let learned: WallTime
    /// Whether this node's editor has seen that another save was made from the same base.
    public var isForkSeen = false

    /// Creates a save.
    public init(article: ArticleID, revision: Revision, reporter: MemberID, learned: WallTime) {
        self.article = article
        self.revision = revision
        self.reporter = reporter
        self.learned = learned
    }

    /// Creates the save that an entry reports, which is either its author's own or carried forward
    /// with its position.
    package init?(in entry: NewsroomEntry, learned: WallTime) {
        guard case .claim(let claim) = entry.payload.body,
            let revision = claim.savedRevision ?? claim.revision, let position = revision.position,
            // Otherwise the next claim could not rank above it.
            position.term <= claim.term, position.lamport <= entry.lamport
        else { return nil }
        self.init(
            article: claim.article, revision: revision, reporter: entry.member, learned: learned)
    }

    /// The id of the save among the saves of its article.
    public var id: StampID { StampID(lamport: position.lamport, member: revision.member) }

    package var position: Revision.Position {
        revision.position ?? Revision.Position(term: .zero, lamport: .zero)
    }

    package func precedes(_ other: Save) -> Bool {
        (position, revision.member) < (other.position, other.revision.member)
    }

    /// Returns whether two members made different texts from one revision. A name can recur when a
    /// text is reverted, so the stamps of the bases must agree if both are known.
    package func forks(_ other: Save) -> Bool {
        guard revision.member != other.revision.member, let base = revision.base,
            let otherBase = other.revision.base, base.name == otherBase.name,
            Set([base.name, revision.name, other.revision.name]).count == 3
        else { return false }
        return base.lamport == nil || otherBase.lamport == nil || base.lamport == otherBase.lamport
    }
}

/// Two saves from one base revision, one of them this member's.
public struct RevisionFork: Hashable, Sendable {
    /// This member's save. Its id is also the notice's id.
    public let own: Save
    /// The colleague's save.
    public let other: Save

    package init(own: Save, other: Save) {
        self.own = own
        self.other = other
    }

    /// The time at which this node knew of both saves.
    public var at: WallTime { max(own.learned, other.learned) }
}
