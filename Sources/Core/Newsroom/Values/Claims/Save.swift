public import Replication

/// A save that this node knows of.
public struct Save: Hashable, Sendable, Codable {
    public let article: ArticleID
    /// The saved revision, which always has a position.
    public package(set) var revision: Revision
    /// The member whose signed entry reported it, and against whose quota it counts.
    public let reporter: MemberID
    /// When this node learned of it.
    public let learned: WallTime
    /// Whether this node's editor has seen the notice that this save is part of a fork.
    public var isForkSeen = false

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

    /// The link by which a later save names this one.
    package var asBase: Revision.Base {
        Revision.Base(name: revision.name, lamport: position.lamport)
    }

    /// Returns whether both belong to one run. A save that was stored without a run is a run of its
    /// own.
    package func sharesRun(with other: Save) -> Bool {
        guard let run = revision.run?.id else { return id == other.id }
        return revision.member == other.revision.member && run == other.revision.run?.id
    }

    package func isEarlierInRun(than other: Save) -> Bool {
        sharesRun(with: other) && id < other.id
    }
}

/// Two saves that have left the same revision, one of them this member's.
public struct RevisionFork: Hashable, Sendable, Codable {
    public let article: ArticleID
    /// This member's save, whose base is that revision.
    public let own: Revision
    /// The colleague's save, which descends from that revision.
    public let other: Revision
    /// The time at which this node knew of both saves.
    public let at: WallTime

    public init(article: ArticleID, own: Revision, other: Revision, at: WallTime) {
        self.article = article
        self.own = own
        self.other = other
        self.at = at
    }

    package init(own: Save, other: Save) {
        self.init(
            article: own.article, own: own.revision, other: other.revision,
            at: max(own.learned, other.learned))
    }

    /// The id of this member's save, which is also the notice's id.
    public var id: StampID { StampID(lamport: own.position?.lamport ?? .zero, member: own.member) }
}
