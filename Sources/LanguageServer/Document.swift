internal import BylineClient
internal import Folders

/// A file in a folder that the editor has open, and the state of its claim.
final class Document {
    let file: FolderFile
    let article: String
    var text: DocumentText
    var version: Int?
    /// When the editor closed it. It may be opened again a moment later.
    var closed: ContinuousClock.Instant?
    var lastUsed = ContinuousClock.now

    /// The session that holds or waits for the article; nil until one is needed.
    var link: SessionLink?
    /// Whether that session has the lock or a pending claim.
    var isHeld = false
    /// When the session's last tenure began.
    var tenure: Timestamp?
    /// Whether that claim waits for a majority.
    var isPending = false
    /// Whether it has joined the line.
    var isWaiting = false
    /// Whether to claim the article when possible. After a loss or a release, only a new change
    /// sets this again.
    var isRequested = false
    /// Whether the editor has just begun to type, which verifies a lock while she works alone.
    var isExplicit = false
    /// Whether the session expired while the daemon was away.
    var hasLapsed = false
    var nextAttempt = ContinuousClock.now
    /// The state of the text that the daemon knows.
    var reported: ChangeState?
    var unreportedSave: (revision: String?, base: String?)?
    var owesYieldAnswer = false

    /// How the lock was lost, until the editor has the lock or the colleague's text.
    var loss: String?
    /// The claim whose take-over was refused because its holder cannot be reached.
    var unreachableClaim: String?
    /// Why the last claim failed, if no lock shows that.
    var problem: String?
    /// The article's recorded saves; nil if they must be fetched.
    var revisions: RevisionList?
    /// The colleague's save that the file on this machine lacks.
    var missingSave: Revision?
    var published: [Diagnostic] = []

    init(_ file: FolderFile, text: String?) {
        (self.file, article, self.text) = (file, file.article, DocumentText(file, text: text))
        isRequested = self.text.isDirty
    }

    /// Applies a change, and requests the lock unless the change was a reload or an undo.
    func change(_ changes: [ContentChange]?) {
        let (wasDirty, base) = (text.isDirty, text.base)
        text.apply(changes)
        lastUsed = .now
        isRequested = text.isDirty || unreportedSave != nil
        isExplicit = isExplicit || text.isDirty && !wasDirty
        if !text.isDirty, wasDirty || base != text.base { loss = nil }
    }

    /// Continues with the text of a reload, and keeps the lock.
    func reopen(text: String?) {
        self.text = DocumentText(file, text: text)
        (closed, loss, lastUsed) = (nil, nil, .now)
        isRequested = self.text.isDirty || unreportedSave != nil
    }

    /// Forgets the claim.
    func dropClaim() {
        (isHeld, isRequested, isExplicit, reported) = (false, false, false, nil)
        (unreportedSave, owesYieldAnswer) = (nil, false)
    }
}
