public import Replication

/// A notice about a lock that this member holds. It ends with that lock, and is not stored.
public struct LockNotice: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
        /// The colleague handed the article over without being asked, and left no note.
        case gift
        /// The user asked or waited for the article, and it arrived while no program was waiting.
        case turn(giver: MemberID?)
        /// The colleague asked for the article, and this daemon answered that its user is busy.
        case missedRequest(message: Text?)
    }

    /// The id of the colleague's last claim, or of the colleague's request. A turn has its own.
    public let id: StampID
    public let article: ArticleID
    public let kind: Kind
    public let at: WallTime

    public init(id: StampID, article: ArticleID, kind: Kind, at: WallTime) {
        self.id = id
        self.article = article
        self.kind = kind
        self.at = at
    }

    /// The colleague who gave the article, or asked for it.
    public var colleague: MemberID? { if case .turn(let giver) = kind { giver } else { id.member } }

    /// Whether it says that the article has arrived.
    public var isArrival: Bool { if case .missedRequest = kind { false } else { true } }
}
