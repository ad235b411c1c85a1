internal import Replication

/// The state machine of a long-running request for an article. It ends when the article is held,
/// cannot be obtained, or the request times out.
///
/// The caller passes in the state after each action, performs the returned step, and passes in the
/// reply to each command. The caller makes no decisions itself.
public struct Acquisition: Hashable, Sendable {
    /// The caller's next step.
    public enum Step: Hashable, Sendable {
        /// Dispatch this command to the store, and continue with its reply.
        case ask(Command)
        /// Report progress; the request continues.
        case progress(Reply)
        /// Report the final result.
        case end(Reply)
    }

    private enum Stage: Hashable {
        case new, claimed, pending
        case inLine(Int, isBlocked: Bool)
    }

    private let article: ArticleID
    private let entry: Command?
    /// The program that makes the request; nil if it follows a claim that any program may share.
    private let requester: ClaimDetails?
    private let deadline: Moment?
    /// The store's deadline for this request's wait, as last seen.
    private var lineDeadline: WallTime?
    private var question: StampID?
    private var stage = Stage.new
    private var timedOutAt: Moment?

    /// Whether the time ran out before the article was held or claimed.
    public var hasTimedOut: Bool { timedOutAt != nil }

    /// Creates a request that starts now.
    ///
    /// - Parameters:
    ///   - entry: the `wait` command that claims the article or joins the line. It is sent again if
    ///     its pending claim withdraws. Pass nil to follow an existing claim for as long as it
    ///     lasts.
    ///   - question: the id of an ask whose answer is also awaited.
    ///   - patience: the timeout. After it, the member keeps only a lock or claim that it already
    ///     has.
    public init(
        of article: ArticleID, entering entry: Command?, awaiting question: StampID? = nil,
        within patience: Span? = nil, in state: LockLayer
    ) {
        self.article = article
        self.entry = entry
        self.question = question
        let owner = state.sessionTable.claimOwners[article]?.soleSession
        requester =
            entry?.claimDetails
            ?? (state.sessionTable.isExclusive(owner) ? ClaimDetails(session: owner) : nil)
        deadline = patience.map { state.moment + $0 }
    }

    /// Returns the next step for the state and the last reply; nil if nothing has changed.
    public mutating func next(after reply: Reply? = nil, in state: LockLayer) -> Step? {
        switch reply {
        case .forbidden, .cloned, .noSession, .full, .refused(_, .exclusive), .awaitedHere:
            return reply.map { .end($0) }
        default: break
        }
        let wait = waiter(in: state)
        if let wait { lineDeadline = wait.deadline }
        let lock = state.claims.lockTable.lock(of: article).flatMap {
            $0.member == state.member ? $0 : nil
        }
        let pending = state.claims.ownPending(article)
        // An ask that was declined or has expired must not lead to a new claim.
        let isAskOver = question != nil && wait == nil && lock == nil && pending == nil
        if stage == .new, !isAskOver, let step = enter(state) { return step }
        // Another program on this machine may have displaced this one.
        if let requester,
            let refusal = state.conflict(over: article, with: requester)
        {
            return .end(refusal)
        }
        if let lock { return .end(.held(lock)) }
        let heard = question.flatMap {
            state.claims.inbox.answer(to: StampID(lamport: $0.lamport, member: state.member))
        }
        if let heard, !heard.isExpiry {
            question = nil
            return heard.answer.isRefusal ? .end(.heard(heard)) : .progress(.heard(heard))
        }
        let isLate = heard != nil || hasTimedOut || isPastDeadline(in: state)
        if let pending {
            if isLate { return .end(.pending(pending)) }
            return change(to: .pending, reporting: .pending(pending))
        }
        if isLate { return timeOut(reporting: heard, in: state) }
        if wait != nil {
            let place = state.place(of: state.member, for: article) ?? 1
            let isBlocked =
                state.claims.lockTable.lock(of: article).map(state.isUnsavedOrphan) ?? false
            return change(
                to: .inLine(place, isBlocked: isBlocked), reporting: .waiting(article, place: place)
            )
        }
        if stage == .pending, let step = enter(state) { return step }
        if case .inLine = stage { return .end(.leftLine) }
        return .end(state.refusal(to: article))
    }

    /// Returns this request's own waiter, or else the one that it follows.
    private func waiter(in state: LockLayer) -> LocalWaiter? {
        guard let own = state.waitQueue.ownPlace(for: article) else { return nil }
        guard let details = entry?.claimDetails else { return own.waiters.first }
        let followsAsk = stage == .new && question != nil
        return own[details.session] ?? (followsAsk ? own.waiters.first : nil)
    }

    private mutating func enter(_ state: LockLayer) -> Step? {
        guard case .wait(let article, var details, let isLasting)? = entry else { return nil }
        // The store keeps a wall-clock time, which outlasts a restart.
        let own = deadline.map { state.now.wall.deadline(after: $0 - state.moment) }
        // Waiting for an ask's answer does not outlast the ask.
        let inherited = question == nil ? nil : lineDeadline
        details.waitDeadline = [own, inherited].compactMap(\.self).min()
        if question != nil { details.continuesAsk = true }
        stage = .claimed
        return .ask(.wait(article, details, isLasting: isLasting))
    }

    private func isPastDeadline(in state: LockLayer) -> Bool {
        deadline.map { state.moment >= $0 } ?? false
            || lineDeadline.map { state.now.wall >= $0 } ?? false
    }

    /// Leaves the line, then reports the current holder. A node that has just woken up or started
    /// gets a few seconds to learn who that is.
    private mutating func timeOut(reporting expiry: ReceivedAnswer?, in state: LockLayer)
        -> Step?
    {
        if timedOutAt == nil, let details = entry?.claimDetails {
            timedOutAt = state.moment
            return .ask(.unwait(article, session: details.session))
        }
        // A request that only follows a claim has no place in line to leave.
        let since = timedOutAt ?? deadline ?? state.moment - NewsroomLimits.goneAfter
        timedOutAt = since
        let detector = state.peers.detector
        let isInformed = detector.isVerified && detector.isCaughtUp
        guard isInformed || state.moment - since >= NewsroomLimits.goneAfter else {
            return nil
        }
        return .end(expiry.map { .heard($0) } ?? state.refusal(to: article))
    }

    private mutating func change(to next: Stage, reporting reply: Reply) -> Step? {
        guard stage != next else { return nil }
        stage = next
        return .progress(reply)
    }
}

extension LockLayer {
    /// Returns the reply that explains why this member does not have an article that it neither
    /// claims nor waits for.
    fileprivate func refusal(to article: ArticleID) -> Reply {
        if let lock = lockBeyondSplit(of: article) { return .refused(lock, .cutOff) }
        if let lock = claims.lockTable.lock(of: article) {
            if isUnsavedOrphan(lock) { return .refused(lock, .unsaved) }
            return .refused(lock, peers.isOutOfReach(lock.member) ? .cutOff : .heldByOther)
        }
        if let rival = claims.pendingRival(of: article) { return .refused(rival, .pendingOther) }
        return recipient(of: article).flatMap { $0 == member ? nil : .kept(for: $0) } ?? .free
    }
}
