/// An event of `GET /v1/events`, as an enum.
@available(*, deprecated, message: "use Event")
public enum WatchEvent: Hashable, Sendable {
    /// All members and locks; the first event of a stream.
    case snapshot(presence: [Presence], locks: [Lock])
    /// A free or orphaned article was claimed.
    case claimed(LockChange)
    /// An article was released.
    case released(LockChange)
    /// An article was released and is reserved for a member.
    case offered(LockChange, to: Holder)
    /// The daemon's member received an article.
    case given(LockChange, by: Holder?)
    /// Another member asks for an article that the daemon's member holds.
    case asked(Asking)
    /// A holder answered the daemon's member.
    case answered(Asking)
    /// The wait queue of an article changed.
    case line(LineChange)
    /// An article was taken over.
    case taken(LockChange)
    /// The daemon cannot confirm its member's lock.
    case unverified(LockChange)
    /// The daemon can confirm its member's lock again.
    case verified(LockChange)
    /// A claim waits for a majority (policy `quorum`).
    case pending(LockChange)
    /// A pending claim was withdrawn.
    case withdrawn(LockChange, by: Holder)
    /// The daemon's member lost an article.
    case lost(Loss)
    /// A session is open; the first event of its stream.
    case session(OpenedSession)
    /// An article moved to another session.
    case moved(Move)
    /// An article's holder has been gone for the grace period.
    case orphaned(LockChange)
    /// An orphaned article's holder is back.
    case restored(LockChange)
    /// A member appeared.
    case memberHere(Presence)
    /// A member is gone.
    case memberGone(Presence)
    /// The reader was too slow, and the stream ends.
    case overflow
    /// An event that this type has no case for.
    case unknown(name: String)

    /// Whether a stream that is filtered by `desk` includes this event.
    public func concerns(desk: String) -> Bool {
        switch self {
        case .claimed(let change), .released(let change), .taken(let change),
            .unverified(let change), .verified(let change), .pending(let change),
            .withdrawn(let change, _), .offered(let change, _), .orphaned(let change),
            .restored(let change):
            change.desk == desk || change.lock?.desk == desk
        case .line(let change): change.desk == desk
        case .snapshot, .given, .asked, .answered, .lost, .session, .moved, .memberHere,
            .memberGone, .overflow, .unknown:
            true
        }
    }

    /// The article that the event is about, if there is one.
    public var article: String? {
        switch self {
        case .claimed(let change), .released(let change), .taken(let change),
            .unverified(let change), .verified(let change), .pending(let change),
            .withdrawn(let change, _), .offered(let change, _), .given(let change, _),
            .orphaned(let change), .restored(let change):
            change.article
        case .asked(let asking), .answered(let asking): asking.article
        case .line(let change): change.article
        case .lost(let loss): loss.article
        case .moved(let move): move.article
        case .snapshot, .session, .memberHere, .memberGone, .overflow, .unknown: nil
        }
    }

    /// The id of the event's notice, if it has one.
    public var notice: String? {
        switch self {
        case .lost(let loss): loss.notice
        case .answered(let asking): asking.notice
        default: nil
        }
    }

    /// When the daemon created the notice.
    public var at: Timestamp? {
        switch self {
        case .lost(let loss): loss.at
        case .answered(let asking): asking.at
        default: nil
        }
    }

    /// The name of the event in JSON.
    public var name: String {
        switch self {
        case .snapshot: "snapshot"
        case .claimed: "claimed"
        case .released: "released"
        case .offered: "offered"
        case .given: "given"
        case .asked: "asked"
        case .answered: "answered"
        case .line: "line"
        case .taken: "taken"
        case .unverified: "unverified"
        case .verified: "verified"
        case .pending: "pending"
        case .withdrawn: "withdrawn"
        case .lost: "lost"
        case .session: "session"
        case .moved: "moved"
        case .orphaned: "orphaned"
        case .restored: "restored"
        case .memberHere: "memberHere"
        case .memberGone: "memberGone"
        case .overflow: "overflow"
        case .unknown(let name): name
        }
    }
}
