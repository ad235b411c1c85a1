package import BylineClient

/// What the watcher knows about a file that is open on this machine, or held by anybody.
struct Watch: Sendable {
    enum Phase { case awaitingFile, watching, abandoned }

    private(set) var phase = Phase.awaitingFile
    /// Whether the latest scan still needs to be processed.
    private var isScanNew = false
    var own = OwnDocument()
    var lock = WatchedLock()
    var notices = Notices()
    var writes = FileWrites()

    /// - Parameter isNew: whether the file was created while somebody held the article. Its first
    ///   content then counts as a change.
    init(isNew: Bool) { if isNew { phase = .watching } }

    mutating func update(with scan: Scan, quietTime: Duration, at now: ClockReading) {
        isScanNew = true
        own.update(with: scan, quietTime: quietTime, at: now)
        if let activity = scan.file?.activity { writes.add(activity, at: now.monotonic) }
    }

    mutating func takeScan() -> Bool { exchange(&isScanNew, with: false) }

    /// Starts watching at the first scan that can see the folder, and returns true only then.
    mutating func begin(with signs: FileSigns?, at now: Duration) -> Bool {
        guard let signs, phase == .awaitingFile else { return false }
        phase = .watching
        writes.begin(with: signs.stamp, at: now)
        return true
    }

    mutating func abandon() { phase = .abandoned }
}

/// The properties that the folder watcher reads to schedule scans, create markers and report
/// status.
extension Document {
    /// Whether the watcher can stop tracking this document.
    package var isFinished: Bool {
        guard lock == nil, watch.lock.shown.lock == nil else { return false }
        guard watch.own.programs.isEmpty, watch.own.formerArticle == nil else { return false }
        guard claim.session == .none, claim.save == nil else { return false }
        guard watch.notices.awaitedSave == nil, watch.writes.change == nil else { return false }
        return file.signs?.conflictFiles.isEmpty != false
    }

    /// Whether a save or a close is in progress, and has yet to be reported to the daemon.
    package var isSettling: Bool {
        guard newsroom.isLive, claim.isHeld else { return false }
        return watch.writes.change != nil || watch.own.programs.contains(where: \.isClosing)
    }

    /// The colleague's lock for which Byline creates markers, so that local programs warn of it.
    package var shownLock: Lock? { file.stamp == nil ? nil : watch.lock.shown.lock }
    /// When the holder's text was last written to the file. The next overwrite is news again.
    package var holdersWrite: Timestamp? { watch.notices.holdersWrite }
    package var formerArticle: String? { watch.own.formerArticle }

    /// The programs that the watcher still tracks, and whether each has the document open.
    package var programs: [(id: Int, isOpen: Bool)] {
        watch.own.programs.map { ($0.id, $0.closed == nil) }
    }

    /// The digests of file contents that have been read and may still be kept as versions.
    package var contentsInUse: [String] {
        [file.content, watch.writes.change?.content].compactMap { $0?.digest }
    }

    /// The warnings about this file for the folder's report, one sentence each.
    package var warnings: [String] {
        let failure = watch.notices.has(.failingClaim) ? claim.problem.map(Alert.unprotected) : nil
        return [failure].compactMap(\.self)
            .map { $0.text(about: article, now: Timestamp(since1970: now.wall)) }
    }

    /// Whether the next scan must not use a cached listing of the directory.
    package func needsFreshListing(for lock: Lock?) -> Bool {
        watch.writes.change != nil || lock?.holder.member != watch.lock.tenure.member
            || watch.own.programs.contains { $0.closed != nil }
    }
}

/// The rules of the watcher role, in which programs are observed only through their markers.
extension Document {
    /// Runs the watcher's steps in order. They all run again after each effect's result, so each
    /// step skips the work that it has already done.
    mutating func advanceWatcher() {
        guard watch.phase != .abandoned else { return abandon() }
        if watch.begin(with: file.signs, at: now.monotonic), readIfChanged() == .waiting { return }
        if watch.takeScan() {
            returnToOldNames()
            detectSaveAs()
            takePrograms()
            takeHolder()
            if file.signs != nil { compareWithLastScan() }
        }
        guard file.signs == nil || judgeChange() == .done else { return }
        storeBases()
        guard placeSave() == .done, updateClaim() == .done, reportReplacements() == .done else {
            return
        }
        watch.lock.setLastOwnClaim(isMine ? lock?.claim : nil)
        guard file.signs != nil else { return }
        warnOfHolder()
        guard warnOfStaleCopy() == .done, updateShownLock() == .done, guardSaves() == .done,
            warnOfOutdatedText() == .done, reportConflicts() == .done
        else { return }
        _ = recordRevert()
    }

    /// Requests a claim for each program that has just opened or first changed the document.
    private mutating func takePrograms() {
        for index in watch.own.programs.indices {
            if watch.own[index].takeFirstChange() {
                claim.request()
                if newsroom.obstacle != nil { watch.notices.schedule(.holder) }
            }
            guard watch.own[index].takeOpening() else { continue }
            watch.own[index].findBase(at: file.signs?.stamp, file)
            keep(file.content, because: .opened)
            claim.request()
            watch.notices.schedule(.holder, .staleCopy)
        }
        watch.own.advance()
        guard !watch.own.programs.isEmpty else { return }
        scanAgain(within: DocumentLimits.pollPause)
        if watch.own.programs.contains(where: \.isClosing) {
            scanAgain(within: DocumentLimits.busyPause)
        }
    }

    /// Resets the warnings when the article's holder has changed, and keeps the file as a version
    /// when this editor gets the lock.
    private mutating func takeHolder() {
        guard newsroom.isLive else { return }
        let earlier = watch.lock.follow(lock)
        if earlier == .unknown {
            recoverMissedSave()
            recoverQuickSave()
        }
        guard earlier.member != lock?.holder.member else { return }
        // Remember which changes were reported until a pending change is classified, because that
        // change belongs to the previous lock.
        if watch.writes.change == nil { watch.notices.forgetChanges() }
        watch.notices.forgetHolder()
        if earlier.member != nil { watch.writes.takeMove() }
        // Warn an editor who released the lock with unsaved changes that a colleague now holds it.
        // After a loss, the daemon has already notified her.
        if lock != nil, !isMine, !claim.isHeld, !watch.notices.forget(.loss),
            watch.own.hasUnsavedChanges(at: now.monotonic)
        {
            watch.notices.schedule(.holder)
        }
        guard isMine else { return }
        watch.notices.forget(.loss)
        acceptPredecessorsSave()
        keep(file.content, because: .opened)
        watch.notices.schedule(.staleCopy)
    }

    /// Records a write that followed a manual claim so quickly that the watcher did not see it.
    private mutating func recoverQuickSave() {
        guard let lock, lock.isClaimedByHand, watch.own.programs.isEmpty, let stamp = file.stamp,
            let revision, revision != lock.lastRevision?.revision
        else { return }
        let start = lock.since.since1970 - DocumentLimits.fileClockLag
        // After a take-over, the write may be the previous holder's, so do not record it.
        let followsColleague = lock.handover.map { !$0.from.isSelf && $0.state.isUnsaved } == true
        guard stamp.modified >= start, stamp.changed >= start,
            stamp.changed - start < DocumentLimits.quickSave, !followsColleague
        else { return }
        let isKept = keep(file.content, because: .saved)
        queueSave(of: revision, from: nil, under: lock.claim, isKept: isKept, isByProgram: false)
    }

    /// Records what the editor has saved while the watcher was restarting.
    private mutating func recoverMissedSave() {
        guard let lock, lock.isEditorsOwn, !watch.own.programs.isEmpty,
            let opened = lock.openedRevision,
            let revision, ![opened, lock.lastRevision?.revision].contains(revision)
        else { return }
        let isKept = keep(file.content, because: .saved)
        watch.own.updatePrograms { $0.setBase(to: revision) }
        queueSave(of: revision, from: nil, under: lock.claim, isKept: isKept)
    }
}
