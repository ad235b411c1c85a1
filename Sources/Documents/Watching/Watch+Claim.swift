internal import BylineClient

/// Holds the article for as long as a program has its file open.
extension Document {
    mutating func updateClaim() -> Bool {
        let time = now.monotonic
        let isSettled = watch.change == nil || file.signs == nil
        let hasOpenProgram = watch.programs.contains { !$0.hasEnded(at: time) }
        let isOpen =
            hasOpenProgram || !isSettled && !watch.programs.isEmpty || watch.formerArticle != nil
        if hasOpenProgram, isSettled { watch.programs.removeAll { $0.hasEnded(at: time) } }
        if isOpen || claim.save != nil && newsroom.obstacle == nil {
            return holdForPrograms(isOpen: isOpen, isSettled: isSettled)
        }
        guard keepLastSave(), letGo() else { return false }
        watch.programs = []
        return true
    }

    private mutating func holdForPrograms(isOpen: Bool, isSettled: Bool) -> Bool {
        let states = watch.programs.map { $0.changes(at: now.monotonic) }
        var demand = SessionClaim.Demand(
            changes: [.unsaved, .possiblyUnsaved].first(where: states.contains) ?? .unchanged,
            joins: isOpen)
        // A text that is being written counts as unsaved until its save is recorded.
        if !isSettled, !demand.changes.isUnsaved, let reported = claim.reported {
            demand.changes = reported
        }
        if !newsroom.hasReporter, let program = watch.programs.first {
            demand.context = Lock.context(
                program.program, revision: program.base, hashes: isSafeToRead)
        }
        demand.mayClaim =
            isOpen && (watch.mayResume || !watch.programs.contains(where: \.isBlocked))
        if newsroom.colleaguesLock != nil, !claim.isHeld {
            watch.wasWithoutLock = true
            // Reading is not editing.
            if demand.changes != .unsaved { claim.isRequested = false }
        }
        watch.reservedUntil = nil
        guard hold(demand) else { return false }
        if let failure = claim.failure, isOpen {
            if age(of: failure.since) > DocumentLimits.failingClaim,
                !exchange(&watch.hasReportedFailure, with: true)
            {
                alert(.unprotected(cause: failure.cause))
            }
        } else {
            watch.hasReportedFailure = false
        }
        if claim.isHeld, watch.isActive,
            watch.lastActivity.map({ age(of: $0) > DocumentLimits.activity }) ?? true
        {
            (watch.isActive, watch.lastActivity) = (false, now.monotonic)
            emit(.reportActivity)
        }
        return true
    }

    /// Ends the session once no program, place in line or button needs it.
    private mutating func letGo() -> Bool {
        (claim.isRequested, claim.failure, watch.hasReportedFailure) = (false, nil, false)
        guard claim.session != .none, claim.isHeld || !isAwaiting() else { return true }
        var releases = false
        if claim.isHeld, newsroom.isLive {
            if !watch.programs.contains(where: \.hasCrashed), !report(.unchanged) { return false }
            if watch.wasWithoutLock || watch.isFromColleague {
                guard lookUp() else { return false }
                releases = history.records?.lock?.lasting == true
            }
        }
        (watch.wasWithoutLock, watch.reservedUntil, watch.buttonsUntil) = (false, nil, .zero)
        return endSession(releases: releases)
    }

    /// Whether the session waits in line, keeps what it waited for, or serves a notification.
    private mutating func isAwaiting() -> Bool {
        watch.wasWithoutLock = false
        guard isMine, lock?.since != claim.endedTenure else {
            let isInLine = lock?.line.contains { $0.who.isSelf } == true
            // Between the holder's release and this member's claim, the article has no lock.
            if isInLine {
                watch.buttonsUntil = max(
                    watch.buttonsUntil, now.monotonic + DocumentLimits.abandonedMarker)
            }
            return isInLine || now.monotonic < watch.buttonsUntil
        }
        let end = watch.reservedUntil ?? now.monotonic + DocumentLimits.reservation
        watch.reservedUntil = end
        return now.monotonic < end
    }

    mutating func abandon() {
        leaveSave()
        if claim.session != .none { _ = endSession() }
    }
}
