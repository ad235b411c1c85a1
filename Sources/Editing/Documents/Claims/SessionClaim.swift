package import BylineClient

/// The session in which a document holds its article, and what the daemon has been told.
package struct SessionClaim: Sendable {
    enum Session: Sendable { case none, connecting, open }

    /// What the open programs ask for.
    struct Demand {
        var changes: ChangeState
        /// What colleagues see as the lock's context.
        var context: JSONValue?
        /// Whether to join a lock that this machine has got by other means.
        var joins = false
        /// False where a claim would not help, because the program can no longer save.
        var mayClaim = true
    }

    var session = Session.none
    /// The session's lock or pending claim, as the daemon first showed it.
    package internal(set) var held: Lock?
    /// Whether that claim waits for a majority.
    package internal(set) var isPending = false
    /// When the last tenure that has ended began. The newsroom's events may still show it.
    var endedTenure: Timestamp?
    /// Whether to claim the article when it is free. After a loss or a release, only new work sets
    /// this again.
    package internal(set) var isRequested = false
    /// Whether the editor has just begun to work, which verifies a lock while she is alone.
    var isExplicit = false
    /// Whether the session has joined the line.
    var isWaiting = false
    /// Whether the session expired while the daemon was away.
    var hasLapsed = false
    /// Whether the lock was lost, until the editor has the lock or the colleague's text.
    package internal(set) var isLost = false
    /// Whether her own agent keeps the session out.
    var isExcluded = false
    /// The state of the text that the daemon knows.
    var reported: ChangeState?
    var owesYieldAnswer = false
    var save: Save?
    /// Since when the daemon has been in sync, with the holder here.
    var inTouchSince: Duration?
    var nextClaim = Duration.zero
    var nextReport = Duration.zero
    /// Since when the claim has not succeeded, and why.
    var failure: (since: Duration, cause: String)?

    package var isHeld: Bool { held != nil }
    /// Why the last claim failed.
    package var problem: String? { failure?.cause }

    /// The editor has opened the file, or begun to type.
    mutating func request() { (isRequested, isExplicit) = (true, true) }

    mutating func drop() {
        (held, isPending, reported, owesYieldAnswer) = (nil, false, nil, false)
    }
}

extension Document {
    mutating func openSession() {
        guard claim.session == .none else { return }
        claim.session = .connecting
        emit(.openSession)
    }

    mutating func endSession(releases: Bool = false) -> Bool {
        claim.endedTenure = claim.held?.since ?? claim.endedTenure
        claim.drop()
        (claim.session, claim.isWaiting, claim.hasLapsed) = (.none, false, false)
        return send(.endSession(releases: releases))
    }

    /// Brings the daemon in line with the open programs.
    mutating func hold(_ demand: SessionClaim.Demand) -> Bool {
        guard newsroom.isLive else { return true }
        if needsClaim(demand) {
            openSession()
            lookAgain(within: DocumentLimits.retry)
            if claim.session == .open, claim.nextClaim <= now.monotonic {
                return send(.claim(context: demand.context, isExplicit: claim.isExplicit))
            }
        } else {
            claim.failure = nil
            if claim.isHeld { (claim.isRequested, claim.isExplicit) = (false, false) }
        }
        return report(demand.changes)
    }

    private func needsClaim(_ demand: SessionClaim.Demand) -> Bool {
        if claim.isHeld {
            // The watcher may have claimed at the same moment, and must learn of this program.
            let isUnknown =
                buffer != nil && lock?.claim == claim.held?.claim && lock?.isInferred == true
            return claim.isPending || isUnknown || claim.isExplicit && lock?.state == .unverified
        }
        // A save that names its claim needs no new one.
        let isWanted =
            claim.isRequested && demand.mayClaim || claim.save.map { $0.claim == nil } == true
        if let lock, lock.holder.isSelf, demand.joins, isWanted || lock.since != claim.endedTenure {
            return true
        }
        return isWanted && newsroom.obstacle == nil
    }

    /// Reports a save, a change of the unsaved flag, or that a yield cannot be met.
    mutating func report(_ changes: ChangeState) -> Bool {
        guard claim.isHeld, claim.session == .open, newsroom.isLive,
            claim.nextReport <= now.monotonic
        else { return true }
        if var save = claim.save, !claim.isPending {
            save.claim = nil
            return send(.save(save, remaining: changes.isUnsaved ? changes : nil))
        }
        // A pending claim cannot record a save, so its text stays unsaved until then.
        let changes = claim.save == nil ? changes : .unsaved
        guard claim.reported != changes || claim.owesYieldAnswer else { return true }
        return send(.changes(changes, cannotSave: exchange(&claim.owesYieldAnswer, with: false)))
    }

    // MARK: Observations

    mutating func noteLock() {
        let isInTouch = newsroom.isLive && newsroom.isConnected && newsroom.isHolderHere
        claim.inTouchSince = isInTouch ? claim.inTouchSince ?? now.monotonic : nil
        guard newsroom.isLive else { return }
        if let lock, lock.isEditorsOwn {
            claim.isPending = false
            // She has got it back by other means, such as `byline undo`.
            if lock.since != claim.endedTenure, exchange(&claim.isLost, with: false) {
                claim.isRequested = true
            }
        }
        guard newsroom.obstacle != nil else { return claim.isExcluded = false }
        if !claim.isHeld { claim.isExplicit = false }
        if claim.hasLapsed {
            watch.told.due.insert(.holder)
            lose(because: "it ended while the daemon was not running")
        }
    }

    mutating func noteSession(_ event: SessionEvent) {
        switch event {
        case .connected(let hasArticle):
            (claim.session, claim.reported) = (.open, nil)
            guard !hasArticle else { return }
            // The session has expired, which was not the editor's wish.
            if claim.isHeld { (claim.isRequested, claim.hasLapsed) = (true, true) }
            claim.drop()
            claim.isWaiting = false
        case .disconnected: claim.session = .connecting
        case .yield(let heir):
            guard !isWindow else { return yieldWindow() }
            // Byline cannot make another program save. It secures a reported text, and says so.
            guard buffer != nil else { return }
            claim.owesYieldAnswer = true
            if keepUnsavedText() { alert(.yielding(to: heir)) }
        case .lost(let token, let cause):
            // A new connection repeats the loss of an earlier claim.
            if token >= claim.held?.token ?? 0 { lose(because: cause) }
        case .released:
            endTenure()
            // After a gift, the colleague's lock may have been seen before this event.
            if newsroom.colleaguesLock != nil,
                watch.own.hasUnsavedChanges(at: now.monotonic)
            {
                watch.told.due.insert(.holder)
            }
            if keepUnsavedText() { alert(.released) }
        }
    }

    private mutating func endTenure() {
        claim.endedTenure = claim.held?.since ?? claim.endedTenure
        claim.drop()
        (claim.isRequested, claim.isExplicit, claim.hasLapsed) = (false, false, false)
    }

    private mutating func lose(because cause: String) {
        endTenure()
        // The daemon itself notifies the desktop.
        guard buffer != nil else {
            if newsroom.obstacle == nil { watch.told.note(.loss) } else { watch.told.forget(.loss) }
            return
        }
        claim.isLost = !isWindow || buffer?.isDirty == true
        keepUnsavedText()
        alert(.lost(cause: cause))
    }

    mutating func noteChoice(_ choice: Choice) {
        switch choice {
        case .session: openSession()
        case .answer(let answer):
            if !noteHeld(answer), answer.outcome == .waiting { claim.isWaiting = true }
        case .edit: chooseToEdit()
        case .leaveLine: claim.isWaiting = false
        case .release: claim.isRequested = false
        }
    }

    mutating func noteAnswer(_ answer: LockAnswer?, to request: Request) {
        switch request {
        case .claim: noteClaim(answer)
        case .save(let save, let remaining): noteRecording(of: save, remaining: remaining, answer)
        case .changes(let changes, _):
            guard let answer else { return claim.nextReport = now.monotonic + DocumentLimits.retry }
            claim.reported = changes
            if !answer.outcome.isSuccess { dropRefusedClaim() }
        case .lookUp, .check, .endSession: break
        }
    }

    /// The session has lost the lock, and its event is on the way or was missed.
    mutating func dropRefusedClaim() {
        claim.drop()
        claim.nextClaim = now.monotonic + DocumentLimits.retry
    }

    private mutating func noteClaim(_ answer: LockAnswer?) {
        if answer?.outcome != .held { claim.nextClaim = now.monotonic + DocumentLimits.retry }
        guard let answer else { return }
        let wasMine = isMine
        claim.isExcluded = answer.refusal == .exclusive
        if !noteHeld(answer) { claim.drop() }
        guard answer.outcome == .held else {
            return claim.failure = (claim.failure?.since ?? now.monotonic, answer.text)
        }
        // Whoever got the lock by other means has been told there.
        if !wasMine, let handover = answer.lock?.handover, handover.note != nil {
            alert(.note(handover))
        }
    }

    /// Returns whether an answer gives the session the lock or a pending claim.
    private mutating func noteHeld(_ answer: LockAnswer) -> Bool {
        guard let lock = answer.lock, lock.holder.isSelf,
            [.held, .pending].contains(answer.outcome)
        else { return false }
        (claim.held, claim.isPending) = (lock, answer.outcome == .pending)
        (claim.isWaiting, claim.hasLapsed, claim.isLost) = (false, false, false)
        claim.isExplicit = false
        if !claim.isPending { (newsroom.lock, claim.failure) = (lock, nil) }
        return true
    }
}
