internal import Replication

/// One request for an article that lasts until it is over: the article is held, it cannot be had,
/// or time is up.
///
/// Whoever carries it on shows it the state after each action, does what it says, and shows it the
/// reply to what it asked for. It decides nothing itself.
public struct Acquisition: Hashable, Sendable {
    /// What is to be done next.
    public enum Step: Hashable, Sendable {
        /// Ask the store for this, and go on with the reply.
        case ask(Command)
        /// Tell how the request stands; it goes on.
        case tell(Reply)
        /// Tell how it ended.
        case end(Reply)
    }

    private enum Stage: Hashable {
        case new, claimed, pending
        case inLine(Int, isBlocked: Bool)
    }

    private let article: ArticleID
    private let entry: Command?
    private let deadline: Moment?
    /// The same deadline for the store, which keeps it through a restart.
    private let wallDeadline: WallTime?
    /// The store's deadline for the place in line, as last seen.
    private var lineDeadline: WallTime?
    private var question: StampID?
    private var stage = Stage.new
    private var timedOutAt: Moment?

    /// Whether the time ran out before the article was held or claimed.
    public var hasTimedOut: Bool { timedOutAt != nil }

    /// A request that begins now.
    ///
    /// - Parameters:
    ///   - entry: the `wait` that gets the article or a place in line, and another one should its
    ///     claim give way; nil to follow a claim that was made already, for as long as it stands.
    ///   - question: what the holder was asked, if its answer is awaited, too.
    ///   - patience: after this, only what the member holds or claims by then is its own.
    public init(
        of article: ArticleID, entering entry: Command?, awaiting question: StampID? = nil,
        within patience: Span? = nil, in state: NewsroomState
    ) {
        self.article = article
        self.entry = entry
        self.question = question
        deadline = patience.map { state.moment + $0 }
        wallDeadline = patience.map { state.now.wall.deadline(after: $0) }
    }

    /// What follows from the state and the last reply; nil while there is nothing new.
    public mutating func next(after reply: Reply? = nil, in state: NewsroomState) -> Step? {
        switch reply {
        case .forbidden, .cloned, .noSession, .full: return reply.map { .end($0) }
        default: break
        }
        let wait = state.waitQueue.waits[article]
        if let wait { lineDeadline = wait.deadline }
        let lock = state.lockTable.lock(of: article).flatMap {
            $0.member == state.member ? $0 : nil
        }
        let pending = state.ownPending(article)
        // An ask that was declined or has expired must not lead to a new claim.
        let isAskOver = question != nil && wait == nil && lock == nil && pending == nil
        if stage == .new, !isAskOver, let step = enter() { return step }
        if let lock { return .end(.held(lock)) }
        let heard = question.flatMap { state.inbox.answers[$0.lamport] }
        if let heard, !heard.isExpiry {
            question = nil
            return heard.answer.isNo ? .end(.heard(heard)) : .tell(.heard(heard))
        }
        let isLate = heard != nil || hasTimedOut || isPastDeadline(in: state)
        if let pending {
            if isLate { return .end(.pending(pending)) }
            return change(to: .pending, telling: .pending(pending))
        }
        if isLate { return timeOut(reporting: heard, in: state) }
        if wait != nil {
            let place = state.place(of: state.member, for: article) ?? 1
            let isBlocked = state.lockTable.lock(of: article).map(state.isUnsavedOrphan) ?? false
            return change(
                to: .inLine(place, isBlocked: isBlocked), telling: .waiting(article, place: place))
        }
        if stage == .pending, let step = enter() { return step }
        if case .inLine = stage { return .end(.leftLine) }
        return .end(state.obstacle(to: article))
    }

    private mutating func enter() -> Step? {
        guard case .wait(let article, var details, let isLasting)? = entry else { return nil }
        // Waiting for an ask's answer does not outlast the ask.
        let inherited = question == nil ? nil : lineDeadline
        details.waitDeadline = [wallDeadline, inherited].compactMap(\.self).min()
        stage = .claimed
        return .ask(.wait(article, details, isLasting: isLasting))
    }

    private func isPastDeadline(in state: NewsroomState) -> Bool {
        deadline.map { state.moment >= $0 } ?? false
            || lineDeadline.map { state.now.wall >= $0 } ?? false
    }

    /// Leaves the line, then reports who has the article now. A node that has just woken up or
    /// started gets a few seconds to find that out.
    private mutating func timeOut(reporting expiry: HeardAnswer?, in state: NewsroomState) -> Step?
    {
        guard let timedOutAt else {
            timedOutAt = state.moment
            return .ask(.unwait(article))
        }
        let detector = state.detector
        let isInformed = detector.isVerified && detector.isCaughtUp
        guard isInformed || state.moment - timedOutAt >= NewsroomLimits.goneAfter else {
            return nil
        }
        return .end(expiry.map { .heard($0) } ?? state.obstacle(to: article))
    }

    private mutating func change(to next: Stage, telling reply: Reply) -> Step? {
        guard stage != next else { return nil }
        stage = next
        return .tell(reply)
    }
}

extension NewsroomState {
    /// Why a member that neither claims an article nor is in line for it does not have it.
    fileprivate func obstacle(to article: ArticleID) -> Reply {
        if let lock = lockTable.lock(of: article) {
            if isUnsavedOrphan(lock) { return .refused(lock, .unsaved) }
            return .refused(lock, isOutOfReach(lock.member) ? .cutOff : .heldByOther)
        }
        if let rival = pendingRival(of: article) { return .refused(rival, .pendingOther) }
        return heir(of: article).flatMap { $0 == member ? nil : .kept(for: $0) } ?? .free
    }
}
