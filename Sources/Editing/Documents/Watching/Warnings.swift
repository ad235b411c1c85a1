internal import BylineClient

/// Warns of a colleague's lock or a stale copy, and blocks saves after the lock was lost.
extension Document {
    /// Warns the editor that a colleague holds the file that was just opened.
    mutating func warnOfHolder() {
        guard watch.notices.due.contains(.holder) else { return }
        guard let lock = newsroom.obstacle, !lock.holder.isSelf else {
            // Keep the check due while the claim is undecided, because a colleague may still win.
            if isMine || watch.own.programs.isEmpty { watch.notices.finish(.holder) }
            // Do not warn of a foreign marker after a take-over: it is the previous holder's.
            if let outside = openOutside, isMine, !watch.lock.isFromColleague {
                alert(.openOutside(outside))
            }
            return
        }
        // Open a session, which the notification's buttons "Ask" and "Wait" need.
        watch.lock.offerButtons(at: now.monotonic)
        openSession()
        if watch.notices.warnsOfHolder(at: now.monotonic) { alert(.held(lock)) }
    }

    mutating func warnOfStaleCopy() -> Progress {
        if let awaited = watch.notices.awaitedSave, age(of: awaited.since) > DocumentLimits.arrival
        {
            watch.notices.stopExpecting()
        }
        guard watch.notices.due.contains(.staleCopy), watch.writes.change == nil,
            newsroom.colleaguesLock == nil
        else {
            return .done
        }
        guard lookUp() == .done else { return .waiting }
        if revisions != nil { watch.notices.finish(.staleCopy) }
        guard let save = missingSave else { return .done }
        // Opening the file and getting the lock both trigger this check. Warn only once.
        let isKnown = watch.notices.awaitedSave.map {
            $0.save.revision == save.revision && age(of: $0.since) < DocumentLimits.failingClaim
        }
        watch.notices.expect(save, since: now.monotonic)
        // A program that uses the language server shows its own warning about a stale copy.
        if isKnown != true, !newsroom.hasReporter { alert(.stale(save)) }
        return .done
    }

    /// Chooses the lock to show in the markers that Byline creates to warn local programs. A
    /// colleague's lock is shown until it has ended and her last save has arrived.
    mutating func updateShownLock() -> Progress {
        if let lock = newsroom.colleaguesLock {
            watch.lock.show(.held(lock))
            return .done
        }
        guard let shown = watch.lock.shown.lock else { return .done }
        if let absence = newsroom.absence {
            if absence > DocumentLimits.daemonRestart { watch.lock.show(.nothing) }
            return .done
        }
        let ended = if case .ended(_, let since) = watch.lock.shown { since } else { now.monotonic }
        watch.lock.show(.ended(shown, since: ended))
        scanAgain(within: DocumentLimits.pollPause)
        guard lookUp() == .done else { return .waiting }
        // Remove the markers unless the article is free and its last save is still on its way. A
        // lock that exists at this point needs no marker: it is local, orphaned or unconfirmed.
        let awaitsLastSave = lock == nil && missingSave != nil
        if !awaitsLastSave || age(of: ended) > DocumentLimits.linger { watch.lock.show(.nothing) }
        return .done
    }

    /// Blocks LibreOffice's saves after the editor has lost the lock, and unblocks them when safe.
    mutating func guardSaves() -> Progress {
        guard setup.isCopy else { return .done }
        for program in watch.own.programs
        where program.program == .libreOffice && program.closed == nil {
            if program.hasOwnMarker {
                let isHolderKnown = isMine || newsroom.colleaguesLock != nil
                if !isHolderKnown, lookUp() == .waiting { return .waiting }
                watch.own.allowResuming(false)
                watch.notices.forget(.blockedSave)
                guard let (holder, since) = successor(of: program) else { continue }
                emit(
                    .blockSave(
                        program: program.id, revision: program.base ?? "", holder: holder,
                        since: since))
            } else if case .replaced(let base) = program.signs.marker {
                let isFreeOrMine = lock == nil || isMine
                guard isFreeOrMine, newsroom.isLive, watch.writes.change == nil else {
                    watch.own.allowResuming(false)
                    continue
                }
                guard lookUp() == .done else { return .waiting }
                if revisions != nil { resume(program, from: base) }
            }
        }
        return .done
    }

    private mutating func resume(_ program: MarkedProgram, from base: String) {
        watch.own.allowResuming(revision == base && missingSave == nil)
        guard watch.own.mayResume else {
            if watch.notices.markReported(.blockedSave) { alert(.saveBlocked) }
            return
        }
        guard !isMine else { return emit(.unblockSave(program: program.id)) }
        // The file is unchanged and the colleague has released it, so claim it to unblock saving.
        claim.setNeeded(true)
        scanAgain(within: DocumentLimits.busyPause)
    }

    /// Returns the colleague who holds the document, or who has saved it since the program opened
    /// it, with the time. This machine may have been asleep for as long as she held it.
    private func successor(of program: MarkedProgram) -> (Holder, Timestamp)? {
        if let lock = newsroom.colleaguesLock { return (lock.holder, lock.since) }
        guard let last = isMine ? lock?.lastRevision : lastSave, !last.by.isSelf, last.isOfFile,
            last.revision != program.base, let marker = program.signs.markerStamp,
            last.at.since1970 > marker.changed
        else { return nil }
        return (last.by, last.at)
    }
}
