public import Replication

/// The key of an entry in a member's namespace.
public enum EntryKey: Hashable, Sendable, Codable {
    case presence
    case claim(ArticleID)
    /// A slot in the member's window of application actions.
    case action(ActionSlot)
    /// The member's list of its editor's other devices.
    case devices
    /// The member's away note and yield requests.
    case status
    /// The member's wait request for an article.
    case wish(ArticleID)
    /// The member's answer to a member who asks for an article.
    case answer(ArticleID, MemberID)
    /// A kind that this version does not know. It is stored and relayed, but not interpreted.
    case other([UInt8])
}

/// The value of an entry.
///
/// The enum is indirect because entries are often passed around and sorted, and a claim has a dozen
/// fields to copy.
public indirect enum EntryBody: Hashable, Sendable, Codable {
    /// The member's instance, with its base and floor versions.
    case presence(Presence)
    case claim(Claim)
    case action(ApplicationAction)
    /// An application action that its author dropped because it is too old to deliver.
    case expiredAction
    /// The editor's other devices, sorted.
    case devices([MemberID])
    /// The member's away note and yield requests.
    case status(MemberStatus)
    case wish(WaitEntry)
    /// A wait request that was fulfilled or withdrawn.
    case withdrawnWish
    /// An answer to a member who asks for an article.
    case answer(Answer)
    /// A kind, or a value, that this version does not know. It replaces the key's earlier entry.
    case unknown

    package var presence: Presence? {
        if case .presence(let presence) = self { presence } else { nil }
    }
}

/// The entry in which a running daemon describes itself. It is written last in an instance's first
/// batch, and again when tombstones are collected.
public struct Presence: Hashable, Sendable, Codable {
    /// The version that completes the instance's first batch.
    public let base: Version
    /// Entries at or below this version are dead: their tombstones were collected after the
    /// horizon.
    public let floor: Version
    /// The highest stamp or term of any claim that the member has deleted.
    public let forgotten: LamportStamp
    /// The daemon's version; nil from 0.1.0.
    public let software: Text?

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
    public let body: EntryBody
    /// The signed bytes, which are sent to peers.
    public let statement: SignedStatement

    public init(body: EntryBody, statement: SignedStatement) {
        self.body = body
        self.statement = statement
    }

    /// The version that completes the instance's first batch; nil unless this is a presence.
    public var instanceBase: Version? { presence?.base }

    /// The floor below which entries are dead; nil unless this is a presence.
    public var floor: Version? { presence?.floor }

    /// The size of the signed content in bytes.
    public var size: Int { statement.content.count }

    public var mark: UInt64 { statement.mark }

    package var presence: Presence? { body.presence }
}

/// One signed write of one member.
public typealias NewsroomEntry = Entry<EntryKey, NewsroomPayload>
/// The entries of one member that a digest lacks.
public typealias NewsroomDelta = Delta<EntryKey, NewsroomPayload>
/// All members' namespaces.
public typealias NewsroomReplica = Replica<EntryKey, NewsroomPayload>
