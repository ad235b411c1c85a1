internal import BylineClient

/// Keeps the editor from working on a file that is held, stale or lost.
extension Document {
    /// Tells the editor who has a file that she has just opened.
    mutating func warnOfHolder() {
        guard watch.told.due.contains(.holder) else { return }
        guard let lock = newsroom.obstacle, !lock.holder.isSelf else {
            // A document whose claim is still undecided may yet lose.
            if isMine || watch.own.programs.isEmpty { watch.told.due.remove(.holder) }
            // After a take-over, the marker is the last holder's.
            if let outside = openOutside, isMine, !watch.lock.isFromColleague {
                alert(.openOutside(outside))
            }
            return
        }
        // The notification's buttons ask and wait in this session.
        watch.lock.offerButtons(at: now.monotonic)
        openSession()
        if watch.told.warnsOfHolder(at: now.monotonic) { alert(.held(lock)) }
    }

    mutating func warnOfStaleCopy() -> Bool {
        if let awaited = watch.told.awaitedSave, age(of: awaited.since) > DocumentLimits.arrival {
            watch.told.awaitedSave = nil
        }
        guard watch.told.due.contains(.staleCopy), watch.writes.change == nil,
            newsroom.colleaguesLock == nil
        else {
            return true
        }
        guard lookUp() else { return false }
        if revisions != nil { watch.told.due.remove(.staleCopy) }
        guard let save = missingSave else { return true }
        // The lock follows the opening within a moment, and must not warn again.
        let isKnown = watch.told.awaitedSave.map {
            $0.save.revision == save.revision && age(of: $0.since) < DocumentLimits.failingClaim
        }
        watch.told.awaitedSave = (save, now.monotonic)
        // A program that reports on the document shows this itself.
        if isKnown != true, !newsroom.hasReporter { alert(.stale(save)) }
        return true
    }

    /// Decides for how long planted markers show a colleague's lock.
    mutating func updateShownLock() -> Bool {
        if let lock = newsroom.colleaguesLock {
            watch.lock.shown = .held(lock)
            return true
        }
        guard let shown = watch.lock.shown.lock else { return true }
        if let absence = newsroom.absence {
            if absence > DocumentLimits.daemonRestart { watch.lock.shown = .nothing }
            return true
        }
        let ended = if case .ended(_, let since) = watch.lock.shown { since } else { now.monotonic }
        watch.lock.shown = .ended(shown, since: ended)
        lookAgain(within: DocumentLimits.pollPause)
        guard lookUp() else { return false }
        // A lock that is still there is now this editor's, orphaned or only last known.
        if lock != nil || missingSave == nil
            || age(of: ended) > DocumentLimits.linger
        {
            watch.lock.shown = .nothing
        }
        return true
    }

    /// Stops the saves of LibreOffice documents that their editor has lost, and allows them again.
    mutating func guardSaves() -> Bool {
        guard setup.isCopy else { return true }
        for program in watch.own.programs
        where program.program == .libreOffice && program.closed == nil {
            if program.hasOwnMarker {
                guard isMine || newsroom.colleaguesLock != nil || lookUp() else { return false }
                watch.own.mayResume = false
                watch.told.forget(.blockedSave)
                guard let (holder, since) = successor(of: program) else { continue }
                emit(
                    .blockSave(
                        program: program.id, revision: program.base ?? "", holder: holder,
                        since: since))
            } else if case .replaced(let base) = program.signs.marker {
                guard lock == nil || isMine, newsroom.isLive, watch.writes.change == nil else {
                    watch.own.mayResume = false
                    continue
                }
                guard lookUp() else { return false }
                if revisions != nil { resume(program, from: base) }
            }
        }
        return true
    }

    private mutating func resume(_ program: MarkedProgram, from base: String) {
        watch.own.mayResume = revision == base && missingSave == nil
        guard watch.own.mayResume else {
            if watch.told.note(.blockedSave) { alert(.saveBlocked) }
            return
        }
        guard !isMine else { return emit(.unblockSave(program: program.id)) }
        // Nothing has changed, and the marker names a holder who has gone.
        claim.isRequested = true
        lookAgain(within: DocumentLimits.busyPause)
    }

    /// The colleague who holds an open document, or who has saved it since its marker was written.
    /// This machine may have slept through her whole tenure.
    private func successor(of program: MarkedProgram) -> (Holder, Timestamp)? {
        if let lock = newsroom.colleaguesLock { return (lock.holder, lock.since) }
        guard let last = isMine ? lock?.lastRevision : lastSave, !last.by.isSelf, last.isOfFile,
            last.revision != program.base, let marker = program.signs.markerStamp,
            last.at.since1970 > marker.changed
        else { return nil }
        return (last.by, last.at)
    }
}
