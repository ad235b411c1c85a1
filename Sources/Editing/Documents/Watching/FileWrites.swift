internal import BylineClient

/// What has happened to the file on the disk.
struct FileWrites: Sendable {
    /// The file before any program was found, unless that has turned out to be a save.
    var firstStamp: FileStamp?
    var change: PendingChange?
    /// What the kernel has reported since the last verdict.
    var activity = FileActivity()
    /// Where the file cannot be read: since when a new time alone is no change.
    var lastTouched = Duration.zero
    /// Where the file cannot be read: whether this editor made the last save.
    var isOwnText = false
    /// Where the holder has moved the file, and its stamp at that time.
    var movedTo: (article: String, stamp: FileStamp?)?
    var conflicts: [Conflict] = []

    /// Forgets the signs that have had their verdict.
    mutating func conclude() { (change, activity) = (nil, FileActivity()) }
}

/// A change of the file that has not been judged yet.
struct PendingChange: Sendable {
    let stamp: FileStamp?
    /// When the stamp last changed.
    let at: Duration
    /// The newsroom when the change was first seen. A lock may end right after a save.
    let newsroom: ArticleView
    /// This editor's claim at that time.
    let ownClaim: String?
    /// When the first of the texts was written that have replaced each other without a verdict.
    var unexplainedSince: Duration?
    var content: FileContent?
    /// Whether a read since the last look has found the file changing again.
    var isMoving = false
    var isByOwnProgram: Bool?
    /// The answers to ``Effect/askGit`` and ``Effect/findName(_:)``, once there are any.
    var isCheckout: Bool?
    var newName: NewName??
}
