/// What a watcher is told of.
public typealias EventName = Word<Event>

extension EventName {
    /// All there is now; the first event of every stream.
    public static var snapshot: Self { named() }
    /// A free or orphaned article was claimed.
    public static var claimed: Self { named() }
    /// Nobody holds an article any more: it was released, or its claim needs a majority anew.
    public static var released: Self { named() }
    /// An article was released, and left to a member.
    public static var offered: Self { named() }
    /// This daemon's member has an article, which somebody left to it, or for which it waited.
    public static var given: Self { named() }
    /// Somebody asks this daemon's member for an article that it holds.
    public static var asked: Self { named() }
    /// This daemon's member asked, and has an answer.
    public static var answered: Self { named() }
    /// A lock with unsaved changes is about to move: this member's programs must save now.
    public static var yield: Self { named() }
    /// This member waits for an article whose holder is gone with unsaved changes.
    public static var blocked: Self { named() }
    /// This editor has opened a file that a colleague holds.
    public static var fileHeld: Self { named() }
    /// This editor has opened a file of which a colleague has saved a newer version.
    public static var fileStale: Self { named() }
    /// That newer version has arrived.
    public static var fileArrived: Self { named() }
    /// A held file was written, renamed or deleted, and not by its holder's editor program.
    public static var fileChanged: Self { named() }
    /// The line for an article changed.
    public static var line: Self { named() }
    /// An article was taken over.
    public static var taken: Self { named() }
    /// This daemon's member cannot tell any more whether it still holds an article.
    public static var unverified: Self { named() }
    /// It can again, and holds it.
    public static var verified: Self { named() }
    /// A claim waits for the acks of a majority (policy `quorum`).
    public static var pending: Self { named() }
    /// Somebody gave up a claim that waited.
    public static var withdrawn: Self { named() }
    /// This daemon's member lost an article.
    public static var lost: Self { named() }
    /// The editor of this daemon's member has seen notices.
    public static var seen: Self { named() }
    /// What is known of locks and members beside the news changed: who has seen a claim, and who is
    /// at work.
    public static var refreshed: Self { named() }
    /// Two machines run with one key: told to admins and to the two.
    public static var cloned: Self { named() }
    /// This daemon's member and a colleague saved different texts from one revision.
    public static var revisionForked: Self { named() }
    /// A member wrote two different things as one.
    public static var forked: Self { named() }
    /// A member was removed from the newsroom.
    public static var removed: Self { named() }
    /// A member's key was ended, and its editor goes on under a fresh one.
    public static var rekeyed: Self { named() }
    /// A member left the newsroom.
    public static var left: Self { named() }
    /// A member is called otherwise than before.
    public static var renamed: Self { named() }
    /// A member became an admin.
    public static var promoted: Self { named() }
    /// More machines than may used one invite: told to admins and to those machines.
    public static var inviteOverused: Self { named() }
    /// A session is open; the first event of its stream.
    public static var session: Self { named() }
    /// An article goes on in another session of this daemon's member.
    public static var moved: Self { named() }
    /// An article's holder is gone for the grace time.
    public static var orphaned: Self { named() }
    /// An orphaned article's holder is back.
    public static var restored: Self { named() }
    /// The daemon knows the newsroom as it is. It comes at once, or some seconds after the daemon's
    /// start: until then the stream does not tell of all who are here, and of what they hold.
    public static var caughtUp: Self { named() }
    /// A member appeared.
    public static var memberHere: Self { named() }
    /// A member is gone.
    public static var memberGone: Self { named() }
    /// A member's application emitted an action.
    public static var action: Self { named() }
    /// This reader was too slow; the stream ends, and a new one starts with a snapshot.
    public static var overflow: Self { named() }
}
