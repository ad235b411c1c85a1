internal import Replication

/// The locks with unsaved changes that are about to move. This state is not persisted, because a
/// restart ends the requests that wait for it.
struct Handovers: Hashable, Sendable {
    /// A transfer of this member's lock that waits for a yield to end.
    enum Move: Hashable, Sendable {
        case gift(RequestID?, to: MemberID, note: Text?, isByAgent: Bool)
        case unansweredAsk(WaitEntry)
    }

    /// A period in which this member's programs have been asked to save an article.
    struct Yield: Hashable, Sendable {
        let started: Moment
        var moves: [Move] = []
    }

    /// A take-over by this member that waits for the holder's programs.
    struct Takeover: Hashable, Sendable {
        let request: RequestID
        let article: ArticleID
        /// The command that completes it.
        let command: Command
        let started: Moment
        var yieldRequest: YieldRequest
    }

    var trackers: [ArticleID: ChangeTracker] = [:]
    var yields: [ArticleID: Yield] = [:]
    var takeovers: [Takeover] = []
    /// The other members whose status has yield requests.
    var requesters: Set<MemberID> = []
}

/// Lets a holder's programs save before a lock with unsaved changes moves. See Architecture.md,
/// Hand-over.
///
/// The taker publishes a request in its status and waits. The holder answers in its claim: either
/// the changes become saved, or `yielded` reports that they cannot be. Only then does the taker
/// claim, so a yield does not change the lock rules. If the holder does not answer, the taker waits
/// until the deadline.
extension LockLayer {
    // MARK: The taker

    /// Defers a take-over until the holder has saved. Returns false if there is no reason to wait.
    mutating func awaitYield(
        of lock: Claim, _ details: ClaimDetails, offline: Bool, _ takeoverMode: TakeoverMode,
        _ out: inout Outbox
    ) -> Bool {
        guard let request = out.request, lock.isUnsaved, peers.detector.isReachable(lock.member),
            !details.skipsYield, details.yieldedBy != lock.member
        else { return false }
        var next = details
        next.yieldedBy = lock.member
        // The second attempt counts as confirmed, so it must not take from another holder.
        if takeoverMode < .confirmed { next.from = lock.member }
        handovers.takeovers.append(
            Handovers.Takeover(
                request: request, article: lock.article,
                command: .take(lock.article, next, offline: offline, max(takeoverMode, .confirmed)),
                started: moment,
                yieldRequest: YieldRequest(claim: lock.id, lamport: node.clock.tick())))
        publishStatus(&out)
        return true
    }

    /// Returns the commands of the take-overs that need wait no longer; nil if none is waiting.
    package mutating func dueTakeovers() -> [(RequestID, Command)]? {
        guard !node.isStopping, !handovers.takeovers.isEmpty else { return nil }
        var due: [Handovers.Takeover] = []
        for var takeover in exchange(&handovers.takeovers, with: []) {
            let request = takeover.yieldRequest
            guard let lock = claims.lockTable.lock(of: takeover.article),
                lock.member == request.claim.member, lock.isUnsaved,
                peers.detector.isReachable(lock.member),
                lock.yielded ?? .zero < request.lamport,
                moment - takeover.started < NewsroomLimits.yieldDeadline
            else {
                due.append(takeover)
                continue
            }
            // The holder's claim gets a new id when a rival appears.
            takeover.yieldRequest = YieldRequest(claim: lock.id, lamport: request.lamport)
            handovers.takeovers.append(takeover)
        }
        return due.map { ($0.request, $0.command) }
    }

    // MARK: The holder

    /// Asks this member's programs to save, unless a yield is already in progress.
    mutating func beginYield(
        of lock: Claim, to recipient: MemberID, then move: Handovers.Move?, _ out: inout Outbox
    ) {
        if handovers.yields[lock.article] == nil {
            handovers.yields[lock.article] = Handovers.Yield(started: moment)
            handovers.trackers[lock.article]?.beginYield()
            out.add(.notify(.yield(lock, to: recipient)))
        }
        if let move { handovers.yields[lock.article]?.moves.append(move) }
    }

    /// This member's locks that have an open yield request, each with its requester.
    private var requestedLocks: [(lock: Claim, by: MemberID)] {
        handovers.requesters.sorted().filter(peers.detector.isReachable).flatMap { requester in
            log.replica.status(of: requester).yieldRequests.compactMap { request in
                guard request.claim.member == member else { return nil }
                let lock = handovers.trackers.keys.lazy.compactMap { claims.lockTable.lock(of: $0) }
                    .first { $0.id == request.claim && $0.isUnsaved }
                return lock.flatMap {
                    $0.yielded ?? .zero < request.lamport ? ($0, requester) : nil
                }
            }
        }
    }

    /// Returns this member's unsaved lock as it is when its yield ends; nil while the yield is
    /// still waiting for an answer. The changes stay unsaved, because silence is not a save.
    func lockAfterYield(of lock: Claim, since started: Moment) -> Claim? {
        let isLate = moment - started >= NewsroomLimits.yieldDeadline
        guard isLate || handovers.trackers[lock.article]?.hasAnsweredYield != false else {
            return nil
        }
        var lock = lock
        if requestedLocks.contains(where: { $0.lock.id == lock.id }) {
            lock.yielded = node.clock.now
        }
        return lock
    }

    private mutating func endYieldIfDue(of article: ArticleID, _ out: inout Outbox) {
        guard let yield = handovers.yields[article] else { return }
        if let lock = claims.lockTable.lock(of: article), lock.member == member, lock.isUnsaved {
            guard let after = lockAfterYield(of: lock, since: yield.started) else { return }
            if after != lock { mutableClaims.amend(after, &out) }
        }
        handovers.yields[article] = nil
        for move in yield.moves {
            switch move {
            case .gift(let request, let recipient, let note, let isByAgent):
                out.request = request
                give(
                    article, to: recipient, note: note, isByAgent: isByAgent, hasYielded: true, &out
                )
                out.request = nil
            case .unansweredAsk(let waitRequest): concludeAsk(waitRequest, &out)
            }
        }
    }

    // MARK: Both

    /// Begins and ends yields, and completes the transfers that waited for them.
    package mutating func processHandovers(_ out: inout Outbox) {
        guard !node.isStopping else { return }
        if !handovers.requesters.isEmpty, membership.isActive, !peers.duplicateWatch.isSilent {
            for (lock, requester) in requestedLocks {
                beginYield(of: lock, to: requester, then: nil, &out)
            }
        }
        if !handovers.yields.isEmpty {
            for article in handovers.yields.keys.sorted() { endYieldIfDue(of: article, &out) }
        }
    }

    /// Follows a member's new status: its folders, its away note and its yield requests.
    mutating func indexStatus(of other: MemberID, _ out: inout Outbox) {
        mayFoldersHaveChanged = true
        // The away note decides the place in line of all of that editor's machines.
        let machines = claims.machines(ofEditorAt: other)
        // order-free: a set
        for (article, line) in waitQueue.lines where line.keys.contains(where: machines.contains) {
            out.touched.insert(article)
        }
        if other == member || log.replica.status(of: other).yieldRequests.isEmpty {
            handovers.requesters.remove(other)
        } else {
            handovers.requesters.insert(other)
        }
    }
}
