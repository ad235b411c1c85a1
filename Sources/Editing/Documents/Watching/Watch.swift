package import BylineClient

/// What the watcher knows about a file that is open on this machine, or held by anybody.
struct Watch: Sendable {
    enum Phase { case awaitingFile, watching, abandoned }

    var phase = Phase.awaitingFile
    /// Whether the last look has not been compared with the one before.
    var isLookNew = false
    var own = OwnDocument()
    var lock = WatchedLock()
    var told = Notices()
    var writes = FileWrites()
}

/// What the watcher's shell reads from the model.
extension Document {
    /// Whether it no longer needs watching.
    package var isFinished: Bool {
        lock == nil && watch.own.programs.isEmpty && claim.session == .none && claim.save == nil
            && watch.lock.shown.lock == nil && watch.told.awaitedSave == nil
            && watch.writes.change == nil
            && watch.own.formerArticle == nil && file.signs?.conflictFiles.isEmpty != false
    }

    /// Whether a save or a closing has not reached the daemon yet, and will in a moment.
    package var isSettling: Bool {
        newsroom.isLive && claim.isHeld
            && (watch.writes.change != nil || watch.own.programs.contains(where: \.isClosing))
    }

    /// The lock that planted markers must show.
    package var shownLock: Lock? { file.stamp == nil ? nil : watch.lock.shown.lock }
    package var formerArticle: String? { watch.own.formerArticle }

    /// The programs that are still followed, each with whether it is open.
    package var programs: [(id: Int, isOpen: Bool)] {
        watch.own.programs.map { ($0.id, $0.closed == nil) }
    }

    /// The digests of what has been read, and may still be kept.
    package var contentsInUse: [String] {
        [file.content, watch.writes.change?.content].compactMap { $0?.digest }
    }

    /// What the folder's report must say about this file, a sentence each.
    package var warnings: [String] {
        let failure = watch.told.has(.failingClaim) ? claim.problem.map(Alert.unprotected) : nil
        return [failure].compactMap(\.self)
            .map { $0.text(about: article, now: Timestamp(since1970: now.wall)) }
    }

    /// Whether the next look must not use a cached listing of the directory.
    package func needsFreshListing(for lock: Lock?) -> Bool {
        watch.writes.change != nil || lock?.holder.member != watch.lock.tenure.member
            || watch.own.programs.contains { $0.closed != nil }
    }
}

/// A document whose programs are known only by their markers.
extension Document {
    mutating func noteLook(_ look: Look) {
        watch.isLookNew = true
        watch.own.note(look, quietTime: setup.quietTime, at: now)
        guard let activity = look.file?.activity else { return }
        watch.writes.activity.add(activity)
        if activity.wasChanged { watch.writes.lastTouched = now.monotonic }
    }

    /// The steps run again after each answer, so each one does only what is still undone.
    mutating func advanceWatcher() {
        guard watch.phase != .abandoned else { return abandon() }
        if file.signs != nil, exchange(&watch.phase, with: .watching) == .awaitingFile {
            (watch.writes.lastTouched, watch.writes.activity) = (now.monotonic, FileActivity())
            watch.writes.firstStamp = file.signs?.stamp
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
        watch.lock.lastOwnClaim = isMine ? lock?.claim : nil
        guard file.signs != nil else { return }
        warnOfHolder()
        _ =
            warnOfStaleCopy() && updateShownLock() && guardSaves() && warnOfOutdatedText()
            && reportConflicts() && recordRevert()
    }

    private mutating func takePrograms() {
        for index in watch.own.programs.indices {
            if exchange(&watch.own.programs[index].becameDirty, with: false) {
                claim.request()
                if newsroom.obstacle != nil { watch.told.due.insert(.holder) }
            }
            guard !exchange(&watch.own.programs[index].isKnown, with: true) else { continue }
            findBase(ofProgramAt: index)
            keep(file.content, because: .opened)
            claim.request()
            watch.told.due = [.holder, .staleCopy]
        }
        watch.own.advance()
        guard !watch.own.programs.isEmpty else { return }
        lookAgain(within: DocumentLimits.pollPause)
        if watch.own.programs.contains(where: \.isClosing) {
            lookAgain(within: DocumentLimits.busyPause)
        }
    }

    private mutating func takeHolder() {
        guard newsroom.isLive else { return }
        let earlier = watch.lock.follow(lock)
        if earlier == .unknown { recoverMissedSave() }
        guard earlier.member != lock?.holder.member else { return }
        // A pending change is still judged under the lock that it began with.
        if watch.writes.change == nil { watch.told.forgetChanges() }
        watch.told.forgetHolder()
        if earlier.member != nil { watch.writes.movedTo = nil }
        // After a release by hand, her open text is as much at risk as after a loss.
        if lock != nil, !isMine, !claim.isHeld, !watch.told.forget(.loss),
            watch.own.hasUnsavedChanges(at: now.monotonic)
        {
            watch.told.due.insert(.holder)
        }
        guard isMine else { return }
        watch.told.forget(.loss)
        acceptPredecessorsSave()
        keep(file.content, because: .opened)
        watch.told.due.insert(.staleCopy)
    }

    /// Records what the editor has saved while the watcher was restarting.
    private mutating func recoverMissedSave() {
        guard let lock, lock.isEditorsOwn, !watch.own.programs.isEmpty,
            let opened = lock.openedRevision,
            let revision, ![opened, lock.lastRevision?.revision].contains(revision)
        else { return }
        let isKept = keep(file.content, because: .saved)
        for index in watch.own.programs.indices { watch.own.programs[index].base = revision }
        noteSave(of: revision, from: nil, under: lock.claim, isKept: isKept)
    }
}
