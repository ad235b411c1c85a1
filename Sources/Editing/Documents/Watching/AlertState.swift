internal import BylineClient

/// Tracks the warnings about a file that the editor has received, and the checks still due.
struct AlertState: Sendable {
    /// A condition that is reported only once while it lasts.
    enum Topic: Hashable {
        /// The lock was lost, and the daemon has already notified the editor.
        case loss
        case failingClaim, blockedSave
        case conflictFile(String)
        /// A change of the file under the current lock, identified by ``ChangeMessage/outcome``.
        case change(String)
        /// The holder has renamed the file, and this machine has not seen that yet.
        case rename
    }

    /// A reason to warn the editor that must be checked after a program opens the file or the lock
    /// moves: a colleague holds the file, or the copy lacks a save.
    enum Check { case holder, staleCopy }

    private var topics: Set<Topic> = []
    private(set) var due: Set<Check> = []
    private var lastHolderWarning: Duration?
    /// The ``ChangeMessage/outcome`` of the last change that this watcher has reported without an
    /// author. A colleague's message of the same change then raises no second alert.
    private var unattributedChange: String?
    /// A colleague's save that this copy lacks, and when the editor was warned of that.
    private(set) var awaitedSave: (save: Revision, since: Duration)?
    /// Colleagues' messages that they saved over a newer text. They wait here until it is known
    /// whether that text was this editor's.
    private(set) var staleSaves: [(ChangeMessage, by: Holder)] = []
    /// When the holder's text was last written to the file.
    var holdersWrite: Timestamp?

    func has(_ topic: Topic) -> Bool { topics.contains(topic) }

    /// The revisions that were reported as overwrites since the holder's last save, sorted.
    var reportedRevisions: [String] {
        topics.compactMap { if case .change(let outcome) = $0 { outcome } else { nil } }
            .filter(\.isFileRevision).sorted()
    }

    /// Marks a topic as reported, and returns whether this is the first time.
    @discardableResult
    mutating func markReported(_ topic: Topic) -> Bool { topics.insert(topic).inserted }

    /// Allows a topic to be reported again, and returns whether it had been reported.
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

    mutating func schedule(_ checks: Check...) { due.formUnion(checks) }

    mutating func finish(_ check: Check) { due.remove(check) }

    mutating func rememberUnattributed(_ outcome: String) { unattributedChange = outcome }

    mutating func takeUnattributed() -> String? { unattributedChange.take() }

    mutating func expect(_ save: Revision, since now: Duration) { awaitedSave = (save, now) }

    mutating func stopExpecting() { awaitedSave = nil }

    mutating func addStaleSave(_ message: ChangeMessage, by sender: Holder) {
        staleSaves.append((message, sender))
    }

    mutating func takeStaleSaves() -> [(ChangeMessage, by: Holder)] {
        exchange(&staleSaves, with: [])
    }

    mutating func forgetHolder() { lastHolderWarning = nil }

    /// Returns whether to warn now that a colleague holds the file. Repeated warnings are spaced
    /// out.
    mutating func warnsOfHolder(at now: Duration) -> Bool {
        due.remove(.holder)
        if let lastHolderWarning, now - lastHolderWarning <= DocumentLimits.heldAlertPause {
            return false
        }
        lastHolderWarning = now
        return true
    }
}
