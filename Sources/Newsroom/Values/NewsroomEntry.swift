public import Replication

/// What an entry is about.
public enum EntryKey: Hashable, Sendable, Codable {
    /// The member's presence.
    case presence
    /// The member's claim of an article.
    case claim(ArticleID)
    /// A place in the member's window of application actions.
    case action(ActionSlot)
    /// The member's word on which other members its editor is, too.
    case devices
    /// The member's away note and yield requests.
    case status
    /// The member's place in the line for an article.
    case wish(ArticleID)
    /// The member's answer to a member who asks for an article.
    case answer(ArticleID, MemberID)
    /// A kind that this version does not know: kept and relayed, not judged.
    case other([UInt8])
}

/// What an entry says.
///
/// Indirect: entries are passed on and sorted a lot, and a claim has a dozen parts to copy.
public indirect enum EntryBody: Hashable, Sendable, Codable {
    /// The member's instance and how far it goes.
    case presence(Presence)
    /// A claim.
    case claim(Claim)
    /// An application action.
    case action(ApplicationAction)
    /// An application action that is too old to be told of; its author dropped it.
    case expiredAction
    /// The members that its editor is, too, in order.
    case devices([MemberID])
    /// The member's away note and yield requests.
    case status(MemberStatus)
    /// A wish for an article.
    case wish(Wish)
    /// A wish that was fulfilled or given up.
    case withdrawnWish
    /// An answer to a member who asks for an article.
    case answer(Answer)
    /// A kind, or a value, that this version does not know. It replaces the key's earlier entry.
    case unknown

    var presence: Presence? {
        if case .presence(let presence) = self { presence } else { nil }
    }
}

/// What a member's running daemon says about itself; written last of an instance's first batch,
/// and again when tombstones were collected.
public struct Presence: Hashable, Sendable, Codable {
    /// The version that completes the instance's first batch.
    public let base: Version
    /// Entries at or below it are dead: their tombstones were collected after the horizon.
    public let floor: Version
    /// The highest stamp, or term, of a claim that the member has forgotten.
    public let forgotten: LamportStamp
    /// The daemon's version; nil from 0.1.0.
    public let software: Text?

    /// A presence by its parts.
    public init(
        base: Version, floor: Version = .zero, forgotten: LamportStamp = .zero,
        software: Text? = nil
    ) {
        self.base = base
        self.floor = floor
        self.forgotten = forgotten
        self.software = software
    }
}

/// An entry's value with the bytes that its member signed.
public struct NewsroomPayload: EntryPayload {
    /// The value.
    public let body: EntryBody
    /// The signed bytes, which are what travels.
    public let statement: SignedStatement

    /// A value and the statement that it was read from.
    public init(body: EntryBody, statement: SignedStatement) {
        self.body = body
        self.statement = statement
    }

    /// The version that completes the instance's first batch, on a presence.
    public var instanceBase: Version? { presence?.base }

    /// The floor below which entries are dead, on a presence.
    public var floor: Version? { presence?.floor }

    /// Bytes of what was signed.
    public var size: Int { statement.content.count }

    /// Its statement's.
    public var mark: UInt64 { statement.mark }

    var presence: Presence? { body.presence }
}

/// One signed write of one member.
public typealias NewsroomEntry = Entry<EntryKey, NewsroomPayload>
/// What a digest lacks of one member.
public typealias NewsroomDelta = Delta<EntryKey, NewsroomPayload>
/// All members' namespaces.
public typealias NewsroomReplica = Replica<EntryKey, NewsroomPayload>
