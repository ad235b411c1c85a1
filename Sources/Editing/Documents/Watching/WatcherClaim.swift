internal import BylineClient

/// Holds the article for as long as a program has its file open.
extension Document {
    mutating func updateClaim() -> Progress {
        let time = now.monotonic
        let isSettled = watch.writes.change == nil || file.signs == nil
        let hasOpenProgram = watch.own.programs.contains { !$0.hasEnded(at: time) }
        let awaitsLastWrite = !isSettled && !watch.own.programs.isEmpty
        let isOpen = hasOpenProgram || awaitsLastWrite || watch.own.formerArticle != nil
        if hasOpenProgram, isSettled { watch.own.removePrograms { $0.hasEnded(at: time) } }
        let canRecordSave = claim.save != nil && newsroom.obstacle == nil
        if isOpen || canRecordSave {
            return holdForPrograms(isOpen: isOpen, isSettled: isSettled)
        }
        guard keepLastSave() == .done, endIdleSession() == .done else { return .waiting }
        watch.own.removePrograms()
        return .done
    }

    private mutating func holdForPrograms(isOpen: Bool, isSettled: Bool) -> Progress {
        let states = watch.own.programs.map { $0.changes(at: now.monotonic) }
        var demand = SessionClaim.Demand(
            changes: [.unsaved, .possiblyUnsaved].first(where: states.contains) ?? .unchanged,
            joins: isOpen)
        // While a save is in progress, keep reporting the previous state: the save is not recorded
        // yet.
        if !isSettled, !demand.changes.isUnsaved, let reported = claim.reported {
            demand.changes = reported
        }
        if !newsroom.hasReporter, let program = watch.own.programs.first {
            demand.context = Lock.context(
                program.program, revision: program.base, hashes: isSafeToRead)
        }
        let maySave = watch.own.mayResume || !watch.own.programs.contains(where: \.isBlocked)
        demand.mayClaim = isOpen && maySave
        if newsroom.colleaguesLock != nil, !claim.isHeld {
            watch.lock.markOpenWithoutLock()
            // An editor who is only reading must not get the lock when the colleague releases it.
            if demand.changes != .unsaved { claim.setNeeded(false) }
        }
        watch.lock.restartReservation()
        guard hold(demand) == .done else { return .waiting }
        // Do not warn of a failed claim if the editor has since got the lock by other means.
        let isProtected = lock?.isEditorsOwn == true && lock?.state == .held
        if let failure = claim.failure, isOpen, !isProtected {
            if age(of: failure.since) > DocumentLimits.failingClaim,
                watch.notices.markReported(.failingClaim)
            {
                alert(.unprotected(cause: failure.cause))
            }
        } else {
            watch.notices.forget(.failingClaim)
        }
        if claim.isHeld, watch.own.reportsWork(at: now.monotonic) { emit(.reportActivity) }
        return .done
    }

    /// Ends the session once no program, place in line or button needs it.
    private mutating func endIdleSession() -> Progress {
        claim.setNeeded(false)
        claim.failure = nil
        watch.notices.forget(.failingClaim)
        guard claim.session != .none else { return .done }
        if !claim.isHeld,
            watch.lock.keepsSession(under: lock, endedTenure: claim.endedTenure, at: now.monotonic)
        {
            return .done
        }
        var releases = false
        if claim.isHeld, newsroom.isLive {
            if !watch.own.programs.contains(where: \.hasCrashed), report(.unchanged) == .waiting {
                return .waiting
            }
            if watch.lock.endsWithDocument {
                guard lookUp() == .done else { return .waiting }
                releases = history.records?.lock?.lasting == true
            }
        }
        watch.lock.endSession()
        return endSession(releases: releases)
    }

    mutating func abandon() {
        leaveSave()
        if claim.session != .none { _ = endSession() }
    }
}
