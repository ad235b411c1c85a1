package import BylineClient

/// The queries with which the calling code reads a document's state between two observations.
extension Document {
    package var setup: Setup { file.setup }
    package var articleView: ArticleView { file.articleView }
    package var claim: SessionClaim { file.claim }
    /// How soon the next scan is needed.
    package var pause: Duration { file.pause }
    /// The revision of the file as it was last read.
    package var revision: String? { file.revision }
    package var hasFolder: Bool { file.status != nil }
    /// The base that a program's text would have if the program loaded the file now.
    package var currentBase: Base { file.currentBase }
    /// A colleague's save that has not reached this copy of the file.
    package var missingSave: Revision? { file.missingSave }

    // MARK: A writer

    /// The base to report with a writer's save.
    package var writersBase: String? { writer?.reportedBase }

    // MARK: A buffer

    package var isWindow: Bool { buffer?.window != nil }
    package var shouldBeReadOnly: Bool { buffer?.readOnlyReason != nil }
    package var shouldReload: Bool { if let buffer { buffer.shouldReload } else { false } }

    package var isInColleaguesWay: Bool {
        if let buffer { buffer.isInColleaguesWay } else { false }
    }

    package var isBehindFile: Bool {
        if let buffer { buffer.isBehindFile } else { revision != nil }
    }

    /// What colleagues see as the context of this buffer's lock.
    package var reporterContext: JSONValue { buffer?.context ?? Lock.reporterContext }

    // MARK: A watcher

    /// Whether the watcher can stop tracking this document.
    package var isFinished: Bool { if let watcher { watcher.isFinished } else { false } }

    /// Whether a save or a close is in progress, and has yet to be reported to the daemon.
    package var isSettling: Bool { if let watcher { watcher.isSettling } else { false } }

    /// Whether a lock or a marker explains writes to this file, so that ``MarkerlessSaves`` ignores
    /// them. Her own claim by hand explains none, because it does not say what her window shows.
    package var explainsWrites: Bool {
        let isHeldByProgram = file.isMine && claimByHand == nil
        return isHeldByProgram || articleView.blockingLock != nil || !programs.isEmpty
    }

    /// This editor's claim by hand, unless she has the file open in a program with a marker. It may
    /// belong to a session, as after a notification's *Wait*.
    package var claimByHand: Lock? {
        guard let lock = file.lock, lock.context == nil, file.isEditorsOwn else { return nil }
        return programs.isEmpty ? lock : nil
    }

    /// The colleague's lock for which Byline creates markers, so that local programs warn of it.
    package var shownLock: Lock? { watcher?.shownLock }
    /// When the holder's text was last written to the file.
    ///
    /// The first overwrite after that time gets a new alert, even if it repeats an earlier
    /// overwrite.
    package var holdersWrite: Timestamp? { watcher?.alerts.holdersWrite }
    package var formerArticle: String? { watcher?.own.formerArticle }

    /// The programs that the watcher still tracks, and whether each has the document open.
    package var programs: [(id: Int, isOpen: Bool)] {
        watcher?.own.programs.map { ($0.id, $0.closed == nil) } ?? []
    }

    /// The digests of file contents that have been read and may still be kept as versions.
    package var contentsInUse: [String] {
        [file.content, watcher?.writes.change?.content].compactMap { $0?.digest }
    }

    /// The warnings about this file for the folder's report, one sentence each.
    package var warnings: [String] { watcher?.warnings ?? [] }

    /// Whether the next scan must not use a cached listing of the directory.
    package func needsFreshListing(for lock: Lock?) -> Bool {
        if let watcher { watcher.needsFreshListing(for: lock) } else { false }
    }
}
