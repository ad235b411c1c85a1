public import Replication

/// A saved version of an article's text. Byline stores only its name, which the CMS chooses. The
/// next holder uses the name to check whether its copy is the newest.
public struct Revision: Hashable, Sendable, Codable {
    /// The order of a save among the saves of its article: by term, then by stamp.
    public struct Position: Hashable, Comparable, Sendable, Codable {
        /// The term of the claim under which it was saved.
        public let term: Term
        /// The saver's Lamport stamp.
        public let lamport: LamportStamp

        public init(term: Term, lamport: LamportStamp) {
            self.term = term
            self.lamport = lamport
        }

        /// Orders earlier saves first.
        public static func < (left: Position, right: Position) -> Bool {
            (left.term, left.lamport) < (right.term, right.lamport)
        }
    }

    /// The revision from which a text was made.
    public struct Base: Hashable, Sendable, Codable {
        public let name: Text
        /// The stamp of its save; nil if the saver's node had no record of that save.
        public let lamport: LamportStamp?

        public init(name: Text, lamport: LamportStamp?) {
            self.name = name
            self.lamport = lamport
        }

        /// Returns whether both may name one save. A name recurs when a text is reverted, so the
        /// stamps must agree if both are known.
        package func mayEqual(_ other: Base?) -> Bool {
            guard let other, name == other.name else { return false }
            return lamport == nil || other.lamport == nil || lamport == other.lamport
        }
    }

    /// One member's consecutive saves of an article, each made from the one before. A claim carries
    /// only its last save, so a colleague who was away needs the run to find that save's ancestors.
    public struct Run: Hashable, Sendable, Codable {
        /// Distinguishes the run from the article's other runs; never 0.
        public let id: UInt64
        /// The base of its first save.
        public let origin: Base?
        /// The id of the run that includes the origin, if that is known.
        public let originRun: UInt64?

        public init(id: UInt64, origin: Base?, originRun: UInt64?) {
            self.id = id
            self.origin = origin
            self.originRun = originRun
        }
    }

    /// The name: a number, a hash, or whatever the CMS uses.
    public let name: Text
    /// The member who saved it.
    public let member: MemberID
    /// When it was reported, by that member's wall clock.
    public package(set) var at: WallTime
    /// The save's position; nil if the revision was stored or carried forward without one.
    public var position: Position?
    /// The revision that this one was made from, or nil if no earlier revision is known.
    public var base: Base?
    /// The save's run; nil if the revision was stored or carried forward without one.
    public var run: Run?

    public init(
        name: Text, member: MemberID, at: WallTime, position: Position? = nil, base: Base? = nil,
        run: Run? = nil
    ) {
        self.name = name
        self.member = member
        self.at = at
        self.position = position
        self.base = base
        self.run = run
    }

    /// Returns whether both describe the same save, with or without its position.
    package func isSameSave(as other: Revision) -> Bool {
        (name, member, at) == (other.name, other.member, other.at)
    }
}

extension Claim {
    /// The revision that was saved under this claim, as opposed to one that it carries forward.
    public var savedRevision: Revision? {
        guard !isHeld, var revision, revision.member == member else { return nil }
        if let position = revision.position {
            return position.term == term && position.lamport > id.lamport ? revision : nil
        }
        // A stored revision may have no position, but both times are from the saver's own clock.
        guard revision.at >= since else { return nil }
        revision.position = Revision.Position(term: term, lamport: id.lamport)
        return revision
    }
}
