/// The times on which the decisions about a document rest, each with its reason.
package enum DocumentLimits {
    /// Hexadecimal digits of a file's SHA-256 that name its revision.
    package static let revisionDigits = 16
    /// The merged texts of an article that are remembered, so that late notices open no conflict.
    static let resolvedTexts = 256
    /// The earlier revisions that a text of a conflict remembers.
    static let lineage = 64
    /// The merges of an article that are remembered, for the ancestry of later conflicts.
    static let merges = 16

    /// A file must be unchanged for this long before it is read: a save takes several steps.
    package static let settle = Duration.milliseconds(250)
    /// A marker or file may be missing for this long during a save.
    package static let flicker = Duration.seconds(1)
    /// A program that is seen to be saving may wait this long for a slow disk or server.
    static let slowSave = Duration.seconds(30)
    /// LibreOffice may have its file closed for this long during a save that it refuses.
    static let reopening = Duration.seconds(3)
    /// A closed buffer keeps its lock for this long, because editors reload a file by closing and
    /// opening it.
    package static let reload = Duration.milliseconds(500)
    /// A formatter that runs after a save has finished in this time.
    static let formatting = Duration.seconds(3)
    /// Editors may send the last change after they have written the file.
    static let lateChange = Duration.seconds(2)
    /// A closed buffer waits this long for the daemon to record its last save.
    package static let lastSave = Duration.seconds(3)
    /// A program's editor is not told of a shorter absence of the daemon.
    package static let briefAbsence = Duration.milliseconds(1_500)
    /// A window may save if its claim is still undecided after this time.
    package static let savePermission = Duration.milliseconds(2_500)
    /// A window that has saved for a hand-over stays read-only for this long, until the lock moves.
    static let handover = Duration.seconds(6)
    /// The opening of a window that takes longer was cancelled.
    static let opening = Duration.seconds(60)
    /// The delay that the answer "later" promises.
    package static let laterMinutes = 10
    /// A marker whose program runs but does not have the file open counts for this long.
    static let abandonedMarker = Duration.seconds(20)
    /// A claim may fail for this long before the editor is told.
    static let failingClaim = Duration.seconds(5)
    /// How long a save may take to be recorded after its file has changed.
    static let revisionDelay = Duration.seconds(2)
    /// The same for a window, which on a busy machine reports its save seconds after the write.
    static let windowRevisionDelay = Duration.seconds(15)
    /// A daemon has a returning colleague's news within this time.
    static let catchUp = Duration.seconds(3)
    /// A planted marker stays this long after a release, unless the last revision arrives.
    static let linger = Duration.seconds(300)
    /// Planted markers outlast a restart of the daemon, but not its absence.
    package static let daemonRestart = Duration.seconds(10)
    /// The session for a notification's buttons stays open as long as they work.
    static let buttons = Duration.seconds(600)
    /// An article that was waited for is released if its file is not opened in this time.
    static let reservation = Duration.seconds(300)
    /// How long the watcher waits to report that a newer version has arrived.
    static let arrival = Duration.seconds(3_600)
    /// A save that has not arrived after this time no longer makes a copy stale.
    package static let staleness = Duration.seconds(7 * 86_400)
    /// An old version that was written after the last save is a late sync for this long, and
    /// then a revert.
    static let lateSync = Duration.seconds(600)
    /// An SMB server may set a file's time this long after its save.
    static let lateTime = Duration.seconds(15)
    /// Between two notifications that a colleague holds a file: a program may open it repeatedly.
    static let heldAlertPause = Duration.seconds(20)
    /// The shortest interval between two reports that the editor is active.
    package static let activity = Duration.seconds(30)
    /// Before a request that has failed is sent again.
    package static let retry = Duration.milliseconds(500)

    /// Between looks while something is about to happen.
    package static let busyPause = Duration.milliseconds(100)
    /// Between looks while a document is open or a folder is polled.
    package static let pollPause = Duration.milliseconds(500)
    /// Between looks otherwise.
    package static let idlePause = Duration.seconds(2)
}
