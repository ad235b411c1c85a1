package import BylineClient

/// A document's session with the daemon: the claim that it holds, and what it has reported.
package struct SessionClaim: Sendable {
    enum Session: Sendable { case none, connecting, open }

    enum Hold: Sendable {
        case none
        /// The session has joined the line.
        case waiting
        /// The claim waits for a majority.
        case pending(Lock)
        case held(Lock)
    }

    /// Why the editor stopped holding the lock, if she did not release it.
    enum Interruption: Sendable {
        case none
        /// The session expired while the daemon was away.
        case lapsed
        /// The lock was lost. Cleared when the editor regains it or loads the colleague's text.
        case lost
    }

    /// Whether to claim the article when it is free.
    enum Intent: Sendable {
        /// Do not claim. After a loss or a release, only new editing triggers another claim.
        case none
        case automatic
        /// The editor has just begun to work. Such a claim also confirms an unverified lock while
        /// no colleague is connected.
        case explicit
    }

    /// Whether the open programs need a claim, and what to report with it.
    struct Demand {
        var changes: ChangeState
        /// What colleagues see as the lock's context.
        var context: JSONValue?
        /// Whether the session should share a lock that this machine already holds, such as a
        /// manual claim.
        var joins = false
        /// False if the claim only serves to record a save, and so does not count as opening.
        var isOpen = true
        /// False if the program's saves are blocked, so that there is no reason to claim.
        var mayClaim = true
        /// Whether the program reports its own saves, which the lock's context must show.
        var reportsSaves = false
    }

    var session = Session.none
    var hold = Hold.none
    fileprivate var interruption = Interruption.none
    /// When this editor's previous hold on the lock began. Late events that still show that lock
    /// are recognized by this time, and ignored.
    var endedTenure: Timestamp?
    fileprivate(set) var intent = Intent.none
    /// Whether the last claim was refused because a local agent holds the article exclusively.
    var isExcluded = false
    /// The state of unsaved changes that was last reported to the daemon.
    var reported: ChangeState?
    var owesYieldAnswer = false
    var save: Save?
    /// Since when the daemon has been in sync and connected to the holder.
    var inTouchSince: Duration?
    var nextClaim = Duration.zero
    var nextReport = Duration.zero
    /// When attempts to claim began to fail, and the reason for the latest failure.
    var failure: (since: Duration, cause: String)?

    /// The claim of a holder who could not be reached at the last attempt to take it over, until
    /// her lock is verified.
    var unreachableClaim: String?

    /// The session's lock or pending claim, from the daemon's answer to the claim.
    package var held: Lock? {
        switch hold {
        case .none, .waiting: nil
        case .pending(let lock), .held(let lock): lock
        }
    }

    package var isHeld: Bool { held != nil }
    package var isPending: Bool { if case .pending = hold { true } else { false } }
    /// Whether the session holds the lock, and no longer waits for a majority.
    var isConfirmed: Bool { if case .held = hold { true } else { false } }
    var isWaiting: Bool { if case .waiting = hold { true } else { false } }
    var isRequested: Bool { intent != .none }
    package var isLost: Bool { interruption == .lost }
    /// Why the last claim failed.
    package var problem: String? { failure?.cause }

    /// Downgrades an explicit request, so that later claims count as automatic.
    fileprivate mutating func spendRequest() { if intent == .explicit { intent = .automatic } }

    fileprivate mutating func leaveLine() { if isWaiting { hold = .none } }

    /// Whether a plain take-over may ignore that the holder is unreachable. That is allowed at the
    /// editor's second attempt on the same claim, because the refusal of the first has warned her.
    package func mayTakeOffline(_ claim: String?) -> Bool {
        claim != nil && claim == unreachableClaim
    }

    mutating func drop() {
        if isHeld { hold = .none }
        reported = nil
        owesYieldAnswer = false
    }

    mutating func end(_ ended: Interruption) { if interruption == ended { interruption = .none } }
}

/// What has happened to a document's claim, apart from the answers to its own requests.
enum ClaimChange {
    /// The lock is about to move, and the program should save first.
    case yield(to: Holder?)
    /// The session expired while the daemon was away, and somebody else has the article now.
    case lapsed
    case lost(cause: String)
    /// The editor has released the article, or given it away, in another program.
    case released
}

extension TrackedFile {
    /// Requests a claim, because the editor has opened the file or begun to type.
    mutating func requestClaim() { claim.intent = .explicit }

    /// Sets whether the programs need the lock, without downgrading an explicit request.
    mutating func setClaimNeeded(_ isNeeded: Bool) {
        guard isNeeded else { return claim.intent = .none }
        if claim.intent != .explicit { claim.intent = .automatic }
    }

    mutating func setLockLost(_ isLost: Bool) {
        if isLost { claim.interruption = .lost } else { claim.end(.lost) }
    }

    mutating func setOwesYieldAnswer(_ isOwed: Bool) { claim.owesYieldAnswer = isOwed }

    mutating func forgetClaimFailure() { claim.failure = nil }

    mutating func openSession() {
        guard claim.session == .none else { return }
        claim.session = .connecting
        emit(.openSession)
    }

    mutating func endSession() -> Progress {
        claim.endedTenure = claim.held?.since ?? claim.endedTenure
        claim.drop()
        claim.session = .none
        claim.hold = .none
        claim.end(.lapsed)
        return send(.endSession)
    }

    /// Claims the article if the open programs need it, and reports their saves and changes.
    mutating func hold(_ demand: SessionClaim.Demand) -> Progress {
        guard articleView.isLive else { return .done }
        if needsClaim(demand) {
            openSession()
            scanAgain(within: DocumentLimits.retry)
            if claim.session == .open, claim.nextClaim <= now.monotonic {
                return send(
                    .claim(
                        context: demand.context, isExplicit: claim.intent == .explicit,
                        isOpen: demand.isOpen))
            }
        } else {
            claim.failure = nil
            if claim.isHeld { claim.intent = .none }
        }
        return report(demand.changes)
    }

    private func needsClaim(_ demand: SessionClaim.Demand) -> Bool {
        if claim.isHeld { return needsToClaimAgain(demand) }
        let isWantedByProgram = claim.isRequested && demand.mayClaim
        // A save made under an earlier claim can be recorded without claiming again.
        let hasSaveWithoutClaim = claim.save != nil && claim.save?.claim == nil
        let isWanted = isWantedByProgram || hasSaveWithoutClaim
        if let lock, lock.holder.isSelf, demand.joins {
            let isNewTenure = lock.since != claim.endedTenure
            if isWanted || isNewTenure { return true }
        }
        return isWanted && articleView.blockingLock == nil
    }

    /// Whether to repeat the claim that the session already has.
    private func needsToClaimAgain(_ demand: SessionClaim.Demand) -> Bool {
        if claim.isPending { return true }
        // If the watcher claimed at the same moment, the lock carries the watcher's data. If the
        // program joined before the user typed, it carries none. Claim again, so that the lock
        // shows that this program reports its own saves.
        guard let lock else { return false }
        let lacksOwnData =
            lock.claim == claim.held?.claim && (lock.isInferred || lock.context == nil)
        if demand.reportsSaves, lacksOwnData { return true }
        return claim.intent == .explicit && lock.state == .unverified
    }

    /// Reports a save, a change of the unsaved flag, or that the program cannot save before a
    /// hand-over.
    mutating func report(_ changes: ChangeState) -> Progress {
        guard claim.isHeld, claim.session == .open, articleView.isLive,
            claim.nextReport <= now.monotonic
        else { return .done }
        if var save = claim.save, !claim.isPending {
            save.claim = nil
            return send(.save(save, remaining: changes.isUnsaved ? changes : nil))
        }
        // A pending claim cannot record a save, so report the text as unsaved in the meantime.
        let changes = claim.save == nil ? changes : .unsaved
        guard claim.reported != changes || claim.owesYieldAnswer else { return .done }
        return send(.changes(changes, cannotSave: exchange(&claim.owesYieldAnswer, with: false)))
    }

    // MARK: Observations

    mutating func updateClaimFromLock() -> ClaimChange? {
        let hearsHolder = articleView.isConnected && articleView.isHolderHere
        let hearsHolderOrHost = hearsHolder || articleView.holdersHost != nil
        if articleView.isLive, hearsHolderOrHost {
            claim.inTouchSince = claim.inTouchSince ?? now.monotonic
        } else {
            claim.inTouchSince = nil
        }
        guard articleView.isLive else { return nil }
        if let lock, lock.isEditorsOwn {
            if case .pending(let own) = claim.hold { claim.hold = .held(own) }
            // The editor has regained the lock by other means, such as `byline undo`.
            if lock.since != claim.endedTenure, claim.isLost {
                claim.end(.lost)
                setClaimNeeded(true)
            }
        }
        guard articleView.blockingLock != nil else {
            claim.isExcluded = false
            return nil
        }
        if !claim.isHeld { claim.spendRequest() }
        guard claim.interruption == .lapsed else { return nil }
        endTenure()
        return .lapsed
    }

    mutating func handleSessionEvent(_ event: SessionEvent) -> ClaimChange? {
        switch event {
        case .connected(let hasArticle):
            claim.session = .open
            claim.reported = nil
            guard !hasArticle else { return nil }
            // The session expired while disconnected. Claim the article again if it was held.
            if claim.isHeld {
                setClaimNeeded(true)
                claim.interruption = .lapsed
            }
            claim.drop()
            claim.leaveLine()
            return nil
        case .disconnected:
            claim.session = .connecting
            return nil
        case .yield(let recipient): return .yield(to: recipient)
        case .lost(let token, let cause):
            // The daemon repeats old loss events after a reconnect, so ignore those of earlier
            // claims.
            guard token >= claim.held?.token ?? 0 else { return nil }
            endTenure()
            return .lost(cause: cause)
        case .released:
            endTenure()
            return .released
        }
    }

    private mutating func endTenure() {
        claim.endedTenure = claim.held?.since ?? claim.endedTenure
        claim.drop()
        claim.intent = .none
        claim.end(.lapsed)
    }

    mutating func handleChoice(_ choice: Choice) {
        switch choice {
        case .session: openSession()
        case .answer(let answer):
            if !markClaimHeld(answer), answer.outcome == .waiting, !claim.isHeld {
                claim.hold = .waiting
            }
        case .takeOver(let answer, let rival):
            claim.unreachableClaim = answer.refusal == .cutOff ? rival : nil
            handleChoice(.answer(answer))
        case .edit: requestClaim()
        case .leaveLine: claim.leaveLine()
        case .release:
            claim.intent = .none
            // A pending claim would be repeated.
            if claim.isPending { claim.drop() }
        }
    }

    mutating func handleAnswer(_ answer: LockAnswer?, to request: Request) {
        switch request {
        case .claim: handleClaimAnswer(answer)
        case .save(let save, let remaining): finishRecording(of: save, remaining: remaining, answer)
        case .changes(let changes, _):
            guard let answer else { return claim.nextReport = now.monotonic + DocumentLimits.retry }
            claim.reported = changes
            if !answer.outcome.isSuccess { dropRefusedClaim() }
        case .lookUp, .check, .endSession: break
        }
    }

    /// Forgets the claim after the daemon has refused a report under it. The lock is lost, and the
    /// event that says so is still on its way or was missed.
    mutating func dropRefusedClaim() {
        claim.drop()
        claim.nextClaim = now.monotonic + DocumentLimits.retry
    }

    private mutating func handleClaimAnswer(_ answer: LockAnswer?) {
        if answer?.outcome != .held { claim.nextClaim = now.monotonic + DocumentLimits.retry }
        guard let answer else { return }
        let wasMine = isMine
        claim.isExcluded = answer.refusal == .exclusive
        if !markClaimHeld(answer) { claim.drop() }
        guard answer.outcome == .held else {
            return claim.failure = (claim.failure?.since ?? now.monotonic, answer.text)
        }
        // If the editor already held the lock, the program that acquired it has shown the note.
        if !wasMine, let handover = answer.lock?.handover, handover.note != nil {
            alert(.note(handover))
        }
    }

    /// If the answer grants the lock or a pending claim, records that and returns true.
    private mutating func markClaimHeld(_ answer: LockAnswer) -> Bool {
        guard let lock = answer.lock, lock.holder.isSelf,
            [.held, .pending].contains(answer.outcome)
        else { return false }
        claim.hold = answer.outcome == .pending ? .pending(lock) : .held(lock)
        claim.interruption = .none
        claim.spendRequest()
        if !claim.isPending {
            update(lock)
            claim.failure = nil
        }
        return true
    }
}
