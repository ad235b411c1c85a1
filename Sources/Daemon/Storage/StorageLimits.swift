internal import NewsroomValues

/// Size limits and timeouts for storage, in addition to those in `NewsroomLimits`.
enum StorageLimits {
    /// The maximum size of the database in 4 KiB pages, 1 GiB in total. That is twice the size of
    /// the largest newsroom's facts, claims and certificates, so only a bug reaches it.
    static let databasePages = 262_144
    /// The size in bytes to which the write-ahead log is truncated after a checkpoint.
    static let logBytes = 4_194_304
    /// The size in bytes of SQLite's shared-memory file.
    static let sharedMemoryBytes: UInt64 = 32_768
    /// How long a write waits for another program that has locked the database, such as a backup
    /// tool.
    static let busySeconds = 5.0
    /// The retention period for seen notices. It is well beyond the horizon, after which the lost
    /// claim itself expires.
    static let seenNoticeRetention = Span.days(30)
    /// The maximum number of changes in the journal. The member with the most loses its oldest
    /// first. Twenty editors who each claim 30 times a day produce about 160,000 in 90 days, at
    /// about 600 bytes each.
    static let journalChanges = 250_000
    /// The maximum number of changes per member: three times an editor's total for 90 days, and
    /// about 35 MB for a member that floods.
    static let journalChangesPerMember = 25_000
    /// The maximum size of the journal in 4 KiB pages, 512 MiB in total. In a large newsroom, a
    /// change may include a certificate of about 60 KiB.
    static let journalPages = 131_072
    /// The maximum number of changes queued for writing. Further changes are dropped and counted,
    /// so that a stalled disk cannot exhaust memory.
    static let journalQueued = 65_536
    /// How long the journal batches changes, so that a claim, its establishment and its release
    /// usually share one transaction. A query writes the batch first.
    static let journalBatchSeconds = 2.0
    /// The maximum number of changes read at once, which takes about a second.
    static let journalRead = 50_000
    /// The tenures after which a page of an export ends.
    static let journalPage = 1_000
    /// The changes after which the index commits, and lets other work use the journal.
    static let indexedAtOnce = 2_000
    /// The maximum number of changes written between two pruning runs. The journal may exceed its
    /// limits by this many.
    static let journalUnpruned = 1_000
    /// The delay before a failed write is retried.
    static let journalRetrySeconds = 10.0
    /// The maximum advance of the journal's date per `journalPruneInterval`.
    static let journalStep = Span.days(1)
    /// The maximum time between two pruning runs while changes are being written.
    static let journalPruneInterval = Span.seconds(3_600)
}
