package import BylineClient

/// What the watcher knows about a file that is open on this machine, or held by anybody.
struct Watch: Sendable {
    var hasLooked = false
    /// Whether the last look has not been compared with the one before.
    var isLookNew = false
    var isAbandoned = false
    var programs: [MarkedProgram] = []
    /// Whether the language server knows when their document is closed.
    var wasReportedOn = false
    /// The looks since she closed it. Her program's last write is reported by the second one.
    var looksSinceClosing = 0

    /// The file before any program was found, unless that has turned out to be a save.
    var firstStamp: FileStamp?
    var change: PendingChange?
    /// What the kernel has reported since the last verdict.
    var activity = FileActivity()
    /// The outcomes of the changes that a watcher has reported during this tenure.
    var reportedChanges: Set<String> = []
    /// The outcome of the last change that this watcher has reported without knowing its author.
    var unattributedChange: String?
    /// Where the file cannot be read: since when a new time alone is no change.
    var lastTouched = Duration.zero
    /// Where the file cannot be read: whether this editor made the last save.
    var isOwnText = false
    /// Whether another program on this machine has written the file since she closed it.
    var hasOtherWriter = false
    /// The article whose lock this one mirrors, because another program holds the old name.
    var formerArticle: String?
    /// Where the holder has moved the file, and its stamp at that time.
    var movedTo: (article: String, stamp: FileStamp?)?

    /// The holder at the last look while the daemon answered.
    var holder: Holder?
    var hasSeenNewsroom = false
    /// This editor's claim at the last look.
    var lastOwnClaim: String?
    var wasInLine = false
    /// Whether the lock has come from a colleague, as by a take-over. It then ends with the
    /// document, unlike a free article that the editor has claimed by hand.
    var isFromColleague = false
    /// The document was open without the lock. A lock that she then took for it ends with it.
    var wasWithoutLock = false
    var isActive = false
    var lastActivity: Duration?
    var buttonsUntil = Duration.zero
    var reservedUntil: Duration?

    /// Whether a program has opened the file since the last warning.
    var isWarningDue = false
    /// Whether the daemon has told the editor who has her article now.
    var knowsOfLoss = false
    var lastWarning: Duration?
    var hasReportedFailure = false
    var needsStaleCheck = false
    /// The colleague's save that this copy lacks, and since when the editor knows.
    var awaitedSave: (save: Revision, since: Duration)?
    /// The colleague's lock that planted markers show, and since when it is over.
    var shownLock: (lock: Lock, ended: Duration?)?
    /// Whether a blocked save may be allowed again, once the editor holds the article.
    var mayResume = false
    var hasExplainedBlock = false
    /// The reports of stale saves that have not been compared with her own saves.
    var staleSaves: [(ChangeNotice, by: Holder)] = []
    var conflicts: [Conflict] = []
    /// The conflict files of which the editor has been told.
    var toldConflicts: Set<String> = []
}

/// What the watcher's shell reads from the model.
extension Document {
    /// Whether it no longer needs watching.
    package var isFinished: Bool {
        lock == nil && watch.programs.isEmpty && claim.session == .none && claim.save == nil
            && watch.shownLock == nil && watch.awaitedSave == nil && watch.change == nil
            && watch.formerArticle == nil && file.signs?.conflictFiles.isEmpty != false
    }

    /// Whether a save or a closing has not reached the daemon yet, and will in a moment.
    package var isSettling: Bool {
        newsroom.isLive && claim.isHeld
            && (watch.change != nil || watch.programs.contains(where: \.isClosing))
    }

    /// The lock that planted markers must show.
    package var shownLock: Lock? { file.stamp == nil ? nil : watch.shownLock?.lock }
    package var formerArticle: String? { watch.formerArticle }

    /// The programs that are still followed, each with whether it is open.
    package var programs: [(id: Int, isOpen: Bool)] {
        watch.programs.map { ($0.id, $0.closed == nil) }
    }

    /// The digests of what has been read, and may still be kept.
    package var contentsInUse: [String] {
        [file.content, watch.change?.content].compactMap { $0?.digest }
    }

    /// What the folder's report must say about this file, a sentence each.
    package var warnings: [String] {
        let failure = watch.hasReportedFailure ? claim.problem.map(Alert.unprotected) : nil
        return [failure].compactMap(\.self)
            .map { $0.text(about: article, now: Timestamp(since1970: now.wall)) }
    }

    /// Whether the next look must not use a cached listing of the directory.
    package func needsFreshListing(for lock: Lock?) -> Bool {
        watch.change != nil || lock?.holder.member != watch.holder?.member
            || watch.programs.contains { $0.closed != nil }
    }
}

/// A document whose programs are known only by their markers.
extension Document {
    mutating func noteLook(_ look: Look) {
        watch.isLookNew = true
        watch.wasReportedOn = newsroom.hasReporter || watch.wasReportedOn && !watch.programs.isEmpty
        if !look.holdsFormerArticle { watch.formerArticle = nil }
        for signs in look.programs {
            guard let index = watch.programs.firstIndex(where: { $0.id == signs.id }) else {
                watch.programs.append(MarkedProgram(signs, at: now.monotonic))
                continue
            }
            if look.file == nil {
                watch.programs[index].updateWithoutFolder(
                    isRunning: signs.isRunning, at: now.monotonic)
            } else {
                watch.programs[index].update(
                    signs, at: now, quietTime: watch.wasReportedOn ? .zero : setup.quietTime)
            }
        }
        guard let activity = look.file?.activity else { return }
        watch.activity.add(activity)
        if activity.wasChanged { watch.lastTouched = now.monotonic }
        if activity.wasDownloaded != nil, watch.looksSinceClosing > 1 {
            watch.hasOtherWriter = true
        }
    }

    /// The steps run again after each answer, so each one does only what is still undone.
    mutating func advanceWatcher() {
        guard !watch.isAbandoned else { return abandon() }
        if file.signs != nil, !exchange(&watch.hasLooked, with: true) {
            (watch.lastTouched, watch.activity) = (now.monotonic, FileActivity())
            watch.firstStamp = file.signs?.stamp
            guard readIfChanged() else { return }
        }
        if exchange(&watch.isLookNew, with: false) {
            returnToOldNames()
            noteSaveAs()
            takePrograms()
            takeHolder()
            if file.signs != nil { compareWithLastLook() }
        }
        guard file.signs == nil || judgeChange() else { return }
        storeBases()
        guard placeSave(), updateClaim(), reportReplacements() else { return }
        watch.lastOwnClaim = isMine ? lock?.claim : nil
        guard file.signs != nil else { return }
        warnOfHolder()
        _ =
            warnOfStaleCopy() && updateShownLock() && guardSaves() && warnOfOutdatedText()
            && reportConflicts() && recordRevert()
    }

    private mutating func takePrograms() {
        for index in watch.programs.indices {
            // LibreOffice shows no typing, so any report would soon call its editor idle.
            if exchange(&watch.programs[index].wasUsed, with: false),
                watch.programs[index].program != .libreOffice
            {
                watch.isActive = true
            }
            if exchange(&watch.programs[index].becameDirty, with: false) {
                claim.request()
                if newsroom.obstacle != nil { watch.isWarningDue = true }
            }
            guard !exchange(&watch.programs[index].isKnown, with: true) else { continue }
            findBase(ofProgramAt: index)
            keep(file.content, because: .opened)
            claim.request()
            (watch.isWarningDue, watch.needsStaleCheck) = (true, true)
        }
        if watch.programs.contains(where: { $0.closed == nil }) {
            (watch.looksSinceClosing, watch.hasOtherWriter) = (0, false)
        } else if !watch.programs.isEmpty {
            watch.looksSinceClosing += 1
        }
        guard !watch.programs.isEmpty else { return }
        lookAgain(within: DocumentLimits.pollPause)
        if watch.programs.contains(where: \.isClosing) {
            lookAgain(within: DocumentLimits.busyPause)
        }
    }

    private mutating func takeHolder() {
        guard newsroom.isLive else { return }
        if !exchange(&watch.hasSeenNewsroom, with: true) { recoverMissedSave() }
        let (earlier, hasWaited) = (exchange(&watch.holder, with: lock?.holder), watch.wasInLine)
        if let lock { watch.wasInLine = lock.line.contains { $0.who.isSelf } }
        guard earlier?.member != lock?.holder.member else { return }
        // A pending change is still judged under the lock that it began with.
        if watch.change == nil { watch.reportedChanges = [] }
        watch.lastWarning = nil
        if earlier != nil { watch.movedTo = nil }
        watch.isFromColleague = isMine && (earlier != nil || hasWaited)
        // After a release by hand, her open text is as much at risk as after a loss.
        if lock != nil, !isMine, !claim.isHeld, !exchange(&watch.knowsOfLoss, with: false),
            watch.programs.contains(where: { $0.changes(at: now.monotonic).isUnsaved })
        {
            watch.isWarningDue = true
        }
        guard isMine else { return }
        watch.knowsOfLoss = false
        acceptPredecessorsSave()
        keep(file.content, because: .opened)
        watch.needsStaleCheck = true
    }

    /// Records what the editor has saved while the watcher was restarting.
    private mutating func recoverMissedSave() {
        guard let lock, lock.isEditorsOwn, !watch.programs.isEmpty,
            let opened = lock.openedRevision,
            let revision, ![opened, lock.lastRevision?.revision].contains(revision)
        else { return }
        let isKept = keep(file.content, because: .saved)
        for index in watch.programs.indices { watch.programs[index].base = revision }
        noteSave(of: revision, from: nil, under: lock.claim, isKept: isKept)
    }
}
