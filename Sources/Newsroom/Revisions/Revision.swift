public import Replication

/// A saved version of an article's text. Byline keeps no texts: the name, which the CMS chooses,
/// tells the next holder whether its copy is the newest.
public struct Revision: Hashable, Sendable, Codable {
    /// Where a save stands among the saves of its article: by term, then by stamp.
    public struct Position: Hashable, Comparable, Sendable, Codable {
        /// The term of the claim under which it was saved.
        public let term: Term
        /// The saver's Lamport stamp.
        public let lamport: LamportStamp

        /// Creates a position.
        public init(term: Term, lamport: LamportStamp) {
            self.term = term
            self.lamport = lamport
        }

        /// Earlier saves first.
        public static func < (left: Position, right: Position) -> Bool {
            (left.term, left.lamport) < (right.term, right.lamport)
        }
    }

    /// The revision from which a text was made.
    public struct Base: Hashable, Sendable, Codable {
        /// Its name.
        public let name: Text
        /// The stamp of its save; nil if the saver's node had no record of that save.
        public let lamport: LamportStamp?

        /// Creates a base.
        public init(name: Text, lamport: LamportStamp?) {
            self.name = name
            self.lamport = lamport
        }
    }

    /// The name: a number, a hash, or whatever the CMS uses.
    public let name: Text
    /// Who saved it.
    public let member: MemberID
    /// When it was reported, by that member's wall clock.
    public let at: WallTime
    /// Nil from daemons before 0.3.0, which also drop it when they carry a revision forward.
    public var position: Position?
    /// Nil if nothing is known of an earlier revision.
    public var base: Base?

    /// Creates a revision.
    public init(
        name: Text, member: MemberID, at: WallTime, position: Position? = nil, base: Base? = nil
    ) {
        self.name = name
        self.member = member
        self.at = at
        self.position = position
        self.base = base
    }

    /// Whether both describe one save, with or without its position.
    func isSameSave(as other: Revision) -> Bool {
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
        // Earlier versions give no position, but both times are from the saver's own clock.
        guard revision.at >= since else { return nil }
        revision.position = Revision.Position(term: term, lamport: id.lamport)
        return revision
    }
}
