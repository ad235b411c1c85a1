internal import BylineClient

/// What the editor has been told about a file, and what may have to be told.
struct Notices: Sendable {
    /// What is told once, for as long as it lasts.
    enum Topic: Hashable {
        /// The daemon has told her who has her article now.
        case loss
        case failingClaim, blockedSave
        case conflictFile(String)
        /// A change during this tenure, by its outcome. Any watcher may have reported it.
        case change(String)
    }

    /// What must be checked, because a program has opened the file or the lock has moved.
    enum Check { case holder, staleCopy }

    private var topics: Set<Topic> = []
    var due: Set<Check> = []
    private var lastHolderWarning: Duration?
    /// The outcome of the last change that this watcher has reported without knowing its author.
    var unattributedChange: String?
    /// The colleague's save that this copy lacks, and since when the editor knows.
    var awaitedSave: (save: Revision, since: Duration)?
    /// The reports of stale saves that have not been compared with her own saves.
    var staleSaves: [(ChangeNotice, by: Holder)] = []

    func has(_ topic: Topic) -> Bool { topics.contains(topic) }

    /// Records that she is told, and returns whether it is news.
    @discardableResult
    mutating func note(_ topic: Topic) -> Bool { topics.insert(topic).inserted }

    /// Makes a topic news again, and returns whether she had been told.
    @discardableResult
    mutating func forget(_ topic: Topic) -> Bool { topics.remove(topic) != nil }

    mutating func forgetChanges() {
        topics = topics.filter { if case .change = $0 { false } else { true } }
    }

    mutating func forgetConflictFiles(except names: [String]) {
        topics = topics.filter {
            if case .conflictFile(let name) = $0 { names.contains(name) } else { true }
        }
    }

    mutating func forgetHolder() { lastHolderWarning = nil }

    /// Returns whether to name the holder now. She is not told again right away.
    mutating func warnsOfHolder(at now: Duration) -> Bool {
        due.remove(.holder)
        guard lastHolderWarning.map({ now - $0 > DocumentLimits.heldAlertPause }) ?? true else {
            return false
        }
        lastHolderWarning = now
        return true
    }
}
