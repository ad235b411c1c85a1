package import BylineClient

/// An input to the document model: a scan, an event, or the result of an effect.
package enum Observation: Sendable {
    case scan(Scan)
    /// A program reports on its text. The file is nil while its folder is unavailable.
    case buffer(Buffer.Event, BufferText, FileSigns?)
    case writer(WriterEvent, FileSigns?)
    case session(SessionEvent)
    /// The editor has chosen an action, which the shell has performed.
    case chose(Choice)
    /// A program without a marker has opened the file.
    case readerFound
    /// A colleague's machine has seen a change in spite of the lock.
    case reported(ChangeNotice, by: Holder)
    /// Another file has been renamed to this one.
    case received(Transfer)
    /// Another process has stored a save that it could not report.
    case recalled(Save)
    /// The folder is no longer watched.
    case unwatched

    // The answers to effects.

    /// Nil if the file cannot be read.
    case read(FileContent?)
    case foundName(NewName?)
    case askedGit(isCommitted: Bool)
    /// Nil if the daemon is away.
    case lookedUp(Records?)
    case checked(CheckOutcome)
    /// Nil if the daemon is away, and after the end of a session.
    case answered(LockAnswer?)
}

/// The newsroom, the file and its programs at one moment.
package struct Scan: Sendable {
    package var newsroom: ArticleView
    /// Nil while the folder is unavailable.
    package var file: FileSigns?
    /// Whether the recorded saves may have changed since the last scan.
    package var hasNews = true
    package var programs: [ProgramSigns] = []
    /// Whether this machine holds ``Document/formerArticle``.
    package var holdsFormerArticle = false

    package init(_ newsroom: ArticleView, _ file: FileSigns?) {
        (self.newsroom, self.file) = (newsroom, file)
    }
}

/// An article as the daemon's events show it.
package struct ArticleView: Sendable {
    package var lock: Lock?
    /// For how long the daemon has not answered; nil while it does.
    package var absence: Duration? = .zero
    package var isConnected = false
    package var isHolderHere = false
    /// Whether the holder runs a watcher on this folder, which records saves.
    package var isHolderWatching = false
    /// If the holder is a guest: her host, while that is here and watches this folder.
    package var holdersHost: Presence?
    /// On a share, the ids of the colleagues who have it open.
    package var viewers: Set<String> = []

    package init() {}

    package var isLive: Bool { absence == nil }
    var isHolderHostedElsewhere: Bool { holdersHost?.isSelf == false }

    /// The lock that keeps this editor out: a colleague's, or that of a local agent.
    package var obstacle: Lock? {
        lock.flatMap { !$0.isEditorsOwn && $0.keepsOthersOut ? $0 : nil }
    }

    /// A colleague's lock that keeps this editor out. It is nil while the daemon is unreachable or
    /// hears no colleague, because the lock may have ended since.
    var colleaguesLock: Lock? {
        guard isLive, isConnected || isHolderHere, obstacle?.holder.isSelf == false else {
            return nil
        }
        return lock
    }

    /// Whether a program that reports its own saves has joined this editor's lock.
    var hasReporter: Bool {
        lock?.isEditorsOwn == true && lock?.isReportedOn == true
    }
}

/// The result of querying the daemon directly, which can be newer than its event stream.
package struct Records: Sendable {
    package let lock: Lock?
    package let revisions: RevisionList
    /// The last revision of a colleague that any process has seen on this machine.
    package let arrived: String?
    /// The file's stamp, if git has checked it out since a colleague's save that has not arrived.
    package var checkout: FileStamp?
    /// The file's stamp, if git has checked it out over this editor's last, uncommitted save.
    package var revert: FileStamp?
    /// The article's recent merges, on this machine or another.
    package var merges: [Merge] = []

    package init(lock: Lock?, revisions: RevisionList, arrived: String?) {
        (self.lock, self.revisions, self.arrived) = (lock, revisions, arrived)
    }
}

/// What happens to the document's session.
package enum SessionEvent: Hashable, Sendable {
    /// - Parameter hasArticle: the session holds the article, or waits for it.
    case connected(hasArticle: Bool)
    case disconnected
    case yield(to: Holder?)
    case lost(token: UInt64, cause: String)
    /// The editor has released the article, or given it away, in another program.
    case released

    /// Nil for an event that does not concern the session's claim.
    package init?(_ event: Event) {
        switch event.name {
        case .session: self = .connected(hasArticle: event.articles?.isEmpty == false)
        case .yield: self = .yield(to: event.to)
        case .lost:
            let token = event.notice.flatMap { UInt64($0.prefix { $0 != "-" }) }
            self = .lost(token: token ?? .max, cause: event.text)
        case .moved where event.goesOn == .nowhere: self = .released
        default: return nil
        }
    }
}

/// An editor's explicit action on the lock.
package enum Choice: Sendable {
    /// The editor is about to take, ask or wait, which needs the session.
    case session
    /// The daemon's answer to a take, ask or wait request.
    case answer(LockAnswer)
    /// The daemon's answer to a take-over of this claim.
    case takeOver(LockAnswer, of: String?)
    /// The editor wants a read-only window to be editable.
    case edit
    case leaveLine
    case release
}
