internal import BylineClient

/// Holds the article for as long as a program has its file open.
extension WatcherRole {
    mutating func updateClaim() -> Progress {
        let time = now.monotonic
        let isSettled = writes.change == nil || file.status == nil
        let hasOpenProgram = own.programs.contains { !$0.hasEnded(at: time) }
        let awaitsLastWrite = !isSettled && !own.programs.isEmpty
        let isOpen = hasOpenProgram || awaitsLastWrite || own.formerArticle != nil
        if hasOpenProgram, isSettled { own.removePrograms { $0.hasEnded(at: time) } }
        let canRecordSave = file.claim.save != nil && articleView.blockingLock == nil
        if isOpen || canRecordSave {
            return holdForPrograms(isOpen: isOpen, isSettled: isSettled)
        }
        guard keepLastSave() == .done, endIdleSession() == .done else { return .waiting }
        own.removePrograms()
        return .done
    }

    private mutating func holdForPrograms(isOpen: Bool, isSettled: Bool) -> Progress {
        let states = own.programs.map { $0.changes(at: now.monotonic) }
        var demand = SessionClaim.Demand(
            changes: [.unsaved, .possiblyUnsaved].first(where: states.contains) ?? .unchanged,
            joins: isOpen, isOpen: isOpen)
        // While a save is in progress, keep reporting the previous state: the save is not recorded
        // yet.
        if !isSettled, !demand.changes.isUnsaved, let reported = file.claim.reported {
            demand.changes = reported
        }
        if !articleView.hasReporter, let program = own.programs.first {
            demand.context = Lock.context(
                program.program, revision: program.base, hashes: file.isSafeToRead)
        }
        let maySave = own.mayResume || !own.programs.contains(where: \.isBlocked)
        demand.mayClaim = isOpen && maySave
        // An editor who is only reading must not get the lock when the colleague releases it.
        if articleView.colleaguesLock != nil, !file.claim.isHeld, demand.changes != .unsaved {
            file.setClaimNeeded(false)
        }
        watchedLock.restartTimeToOpen()
        guard file.hold(demand) == .done else { return .waiting }
        // Do not warn of a failed claim if the editor has since got the lock by other means.
        let isProtected = file.isEditorsOwn && lock?.state == .held
        if let failure = file.claim.failure, isOpen, !isProtected {
            if age(of: failure.since) > DocumentLimits.failingClaim,
                alerts.markReported(.failingClaim)
            {
                file.alert(.unprotected(cause: failure.cause))
            }
        } else {
            alerts.forget(.failingClaim)
        }
        if file.claim.isHeld, own.reportsWork(at: now.monotonic) { file.emit(.reportActivity) }
        return .done
    }

    /// Ends the session once no program, place in line or button needs it.
    private mutating func endIdleSession() -> Progress {
        file.setClaimNeeded(false)
        file.forgetClaimFailure()
        alerts.forget(.failingClaim)
        guard file.claim.session != .none else { return .done }
        if !file.claim.isHeld,
            watchedLock.keepsSession(
                under: lock, endedTenure: file.claim.endedTenure, at: now.monotonic)
        {
            return .done
        }
        if file.claim.isHeld, articleView.isLive, !own.programs.contains(where: \.hasCrashed),
            file.report(.unchanged) == .waiting
        {
            return .waiting
        }
        watchedLock.endSession()
        return file.endSession()
    }

    mutating func abandon() {
        file.leaveSave()
        if file.claim.session != .none { _ = file.endSession() }
    }
}
