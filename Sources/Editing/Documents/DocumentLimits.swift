internal import FileFacts

/// The timeouts, intervals and size limits that apply to documents, each with its reason.
package enum DocumentLimits {
    /// A file's revision is this many hexadecimal digits of its SHA-256.
    package static let revisionDigits = 16
    /// How many resolved texts are remembered per article, so that a late notice about one does not
    /// reopen the conflict.
    static let resolvedTexts = 256
    /// How many ancestors are remembered for each text of a conflict.
    static let lineage = 64
    /// How many merges are remembered per article. A later conflict needs them to find its base.
    static let merges = 16
    /// How many recent texts keep their ancestry records while they are not part of the conflict.
    static let recentTexts = 8
    /// The maximum number of documents per folder whose texts are followed because a program may
    /// have them open.
    static let followedFiles = 200
    /// If more documents than this are written together, the writes count as a script's and not as
    /// an editor's saves. *Save All* writes several.
    static let bulkChange = 10
    /// If more documents than this are written together, a script may have generated them, which
    /// reads none.
    static let generatedFiles = 3
    /// The size in bytes of the largest file whose words are compared.
    package static let comparedBytes = 1 << 20
    /// The bytes that one folder's copies of followed documents above ``comparedBytes`` may take.
    /// They are not versions yet, and so lie outside the quota.
    static let largeCopyBytes: Int64 = 128 << 20
    /// An autosave stays a version if the next save lacks this many of its phrases, as it does a
    /// sentence.
    static let lostPhrases = 10
    /// The same if the next save may be a colleague's. One insertion loses fewer, but a correction
    /// does not.
    static let lostPhrasesOfUnknownWriter = 3
    /// The maximum memory, in bytes, for the phrases of one folder's followed documents.
    static let phraseBytes = 16 << 20
    /// How many recent possible bases a followed document keeps in addition to its first.
    static let latestBases = 3
    /// A change that adds this many phrases more than it removes has extended the text. Replacing a
    /// word or two adds fewer.
    static let addedPhrases = 5
    /// If more documents than this are read together, the reads count as a backup or a search, and
    /// not as the editor opening them.
    static let burstOfReads = 10

    /// A write without a marker is judged once the file has been unchanged for this long.
    static let quietSave = Duration.seconds(2)
    /// A read this soon after a text has arrived is attributed to a search indexer.
    static let indexing = Duration.seconds(3)
    /// A read this shortly before a download is attributed to the sync tool.
    static let readBeforeDownload = Duration.seconds(2)
    /// A read this soon before a save may be part of that save, and not an opening.
    static let readBeforeSave = Duration.seconds(2)
    /// Of a document's saves without a marker within this interval, one between the first and the
    /// last is no longer kept once the next has its text.
    static let autosaves = Duration.seconds(60)
    package static let settle = FileMetadata.settle
    /// A marker or file may be missing for this long during a save.
    package static let flicker = Duration.seconds(1)
    /// If a lost marker has been back for this long, the program wrote it for an edit and not for a
    /// save.
    static let returnedMarker = Duration.seconds(2)
    /// A program that is seen to be saving may wait this long for a slow disk or server.
    static let slowSave = Duration.seconds(30)
    /// LibreOffice may have its file closed for this long during a save that it refuses.
    static let reopening = Duration.seconds(3)
    /// A closed buffer keeps its lock for this long, because editors reload a file by closing and
    /// opening it.
    package static let reload = Duration.milliseconds(500)
    /// How long the lock of an unsaved buffer outlives its language server, so that the editor's
    /// window can reload.
    package static let reloadLease = Duration.seconds(60)
    /// A write this soon after a manual claim counts as the claimant's save, even if the watcher
    /// did not see it happen.
    static let quickSave = Duration.seconds(5)
    /// File times may lag the system clock by this much, because the kernel updates them per tick.
    package static let fileClockLag = Duration.milliseconds(10)
    /// A write this soon after a save is attributed to the editor's formatter.
    static let formatting = Duration.seconds(3)
    /// How long after writing the file a code editor may still report its last edit.
    static let lateChange = Duration.seconds(2)
    /// A closed buffer waits this long for the daemon to record its last save.
    package static let lastSave = Duration.seconds(3)
    /// The editor is warned only if the daemon is unreachable for longer than this.
    package static let briefAbsence = Duration.milliseconds(1_500)
    /// How long a window's save waits for its claim to be decided, before the save is allowed.
    package static let savePermission = Duration.milliseconds(2_500)
    /// A window that has saved for a hand-over stays read-only for this long, until the lock moves.
    static let handover = Duration.seconds(6)
    /// If a window has not loaded within this time, assume that the editor cancelled opening it.
    static let opening = Duration.seconds(60)
    /// The minutes after which the holder hands over an article if she answers "later".
    package static let laterMinutes = 10
    /// How long a marker stays valid while its program runs without having the file open.
    static let abandonedMarker = Duration.seconds(20)
    /// A claim may fail for this long before the editor is told.
    static let failingClaim = Duration.seconds(5)
    /// How long a save may take to be recorded after its file has changed.
    static let revisionDelay = Duration.seconds(2)
    /// How long a window's save may take to be recorded. A busy LibreOffice reports it seconds
    /// after the write.
    static let windowRevisionDelay = Duration.seconds(15)
    /// How long a daemon needs to catch up with a colleague who has reconnected.
    static let catchUp = Duration.seconds(3)
    /// How long a marker that Byline created to show a colleague's lock outlasts that lock, if her
    /// last save has not arrived.
    static let linger = Duration.seconds(300)
    /// How long the markers that Byline created stay while the daemon is unreachable, which is long
    /// enough for the daemon to restart.
    package static let daemonRestart = Duration.seconds(10)
    /// How long a notification's buttons work, and so how long their session stays open.
    static let buttons = Duration.seconds(600)
    /// An article that the editor got by waiting in line is released unless she opens it this soon.
    static let timeToOpen = Duration.seconds(300)
    /// How long the watcher waits for a colleague's missing save, to announce its arrival.
    static let arrival = Duration.seconds(3_600)
    /// A save that has not arrived after this time no longer makes a copy stale.
    package static let staleness = Duration.seconds(7 * 86_400)
    /// For how long after a guest's save an older local copy is reported as stale: a long weekend.
    /// This is shorter than ``staleness``, because the warning can be false: she may have written
    /// the file before she claimed it.
    static let guestSave = Duration.seconds(3 * 86_400)
    /// If an old text reappears after the last save, it counts as a delayed sync for this long, and
    /// afterwards as a deliberate revert.
    static let lateSync = Duration.seconds(600)
    /// An SMB server may set a file's time this long after its save.
    static let lateTime = Duration.seconds(15)
    /// The shortest interval between two warnings that a colleague holds a file, because a program
    /// may open it repeatedly.
    static let heldAlertPause = Duration.seconds(20)
    /// The shortest interval between two reports that the editor is active.
    package static let activity = Duration.seconds(30)
    /// The delay before a failed request is retried.
    package static let retry = Duration.milliseconds(500)

    /// The scan interval while a save or a close is in progress.
    package static let busyPause = Duration.milliseconds(100)
    /// The scan interval while a document is open or a folder is polled.
    package static let pollPause = Duration.milliseconds(500)
    /// The scan interval when idle.
    package static let idlePause = Duration.seconds(2)
}
