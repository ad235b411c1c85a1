internal import Newsroom
internal import Replication

/// Checks that a claim is released on time after its last session disconnects or its lease ends,
/// and not earlier. The checker counts connections, claims and leases itself.
///
/// It judges by what the user did, and not by the lifetime that the daemon shows. A lock may
/// outlast the sessions that opened it only if the user claimed it by hand or it is reserved. A
/// lock from a colleague may also stay for a script's unsaved changes, or as a guest's file.
final class Sessions: Checker {
    private struct Owned {
        var sessions: Set<SessionID>
        /// Whether the editor also claimed the article outside a session, so that no session
        /// releases it.
        var isLasting: Bool
        /// Whether the lock may have begun outside a session, or was taken back.
        var isReceived = false
        /// Whether the daemon may have a reason to keep the lock after its last session.
        var mayStay = false
        /// The start of the tenure. The holder's later claims of the article keep this time.
        let since: WallTime
        var wasHeld = true
        var leases: [SessionID: Moment] = [:]
        /// When the node first had each ask of a person for an agent's claim, by its wait request.
        var asks: [StampID: Moment] = [:]
    }

    private struct Run {
        let number: Int
        let start: Moment
        var connections: [SessionID: Int] = [:]
        var closed: [SessionID: Moment] = [:]
        var owned: [ArticleID: Owned] = [:]
        /// The sessions that have connected in this run without being exclusive.
        var sharing: Set<SessionID> = []
        /// The claims that a reply has reported in this run.
        var answered: Set<StampID> = []
        /// The waits that end with a session, as they were after the previous action.
        var waits: [ArticleID: Wait] = [:]
        /// The sessions that have connected in this run as an agent's.
        var agents: Set<SessionID> = []
        /// The start of each tenure that is known to have been claimed by hand.
        var claimsByHand: [ArticleID: WallTime] = [:]
        /// The articles that the user has requested by hand, and still holds, awaits or can take
        /// back.
        var requestsByHand: Set<ArticleID> = []
        /// The articles that agents held after the previous command or write.
        var heldByAgents: Set<ArticleID> = []

        func isInUse(by action: Action) -> Bool {
            switch action {
            case .command, .written: true
            default: !owned.isEmpty || !connections.isEmpty || !waits.isEmpty
            }
        }
    }

    private var runs: [Int: Run] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, let boot): start(host, boot, simulation)
        case .stopped(let host): runs[host.index] = nil
        case .reduced(let host, let action, let effects):
            // A Byzantine node still serves its own programs correctly, so track it too.
            guard runs[host.index]?.isInUse(by: action) == true, let state = host.process?.state
            else { return }
            followRequestsByHand(action, host, state)
            updateSessions(action, effects, host, state)
            if simulation.options.hasAgents { recordTurns(effects, host, state) }
            recordReasonsToStay(host, state)
            switch action {
            case .tick, .sleeping:
                forgetAbandoned(
                    host, state, grace: action == .tick ? NewsroomLimits.sessionGrace : .zero)
                checkReleases(host, state, effects, isTick: true, simulation)
            case .command(_, .endSession):
                checkReleases(host, state, effects, isTick: false, simulation)
            default: break
            }
            recordHeldClaims(host, state)
            switch action {
            case .command, .written:
                let claims = host.heldClaims.filter { $0.agent != nil }
                runs[host.index]?.heldByAgents = Set(claims.map(\.article))
            default: break
            }
        default: return
        }
    }

    private func start(_ host: Host, _ boot: Boot, _ simulation: Simulation) {
        var run = Run(
            number: host.runs, start: host.clock.time(at: simulation.now).monotonic)
        for claim in boot.ownClaims where claim.isHeld {
            let owners = boot.claimOwners[claim.article] ?? ClaimOwners()
            if owners.isLasting {
                run.claimsByHand[claim.article] = claim.since
                run.requestsByHand.insert(claim.article)
            }
            guard !owners.sessions.isEmpty else { continue }
            run.owned[claim.article] = Owned(
                sessions: Set(owners.sessions), isLasting: owners.isLasting,
                isReceived: claim.agent == nil, since: claim.since)
        }
        for wait in boot.waits where wait.session != nil {
            run.waits[wait.entry.article] = wait
        }
        runs[host.index] = run
    }

    private func updateSessions(
        _ action: Action, _ effects: [Effect], _ host: Host, _ state: NewsroomState
    ) {
        switch action {
        case .sessionClosed(let id):
            // A session whose opening failed with a disk error is not open.
            guard let open = runs[host.index]?.connections[id], open > 0 else { break }
            runs[host.index]?.connections[id] = open - 1
            if open == 1 { runs[host.index]?.closed[id] = state.now.monotonic }
        default: break
        }
        // A claim is new only in its first reply. Commands that waited for stamps can be answered
        // together, and a session that joins a claim can rewrite it.
        for case .answer(let request, let reply) in effects {
            guard let command = host.process?.waiting[request] else { continue }
            answered(command, reply, host, at: state.now.monotonic) { claim in
                runs[host.index]?.answered.insert(claim.id).inserted == true
                    && claim.since == state.now.wall && Sessions.writes(claim, effects)
            }
        }
    }

    private func answered(
        _ command: Command, _ reply: Reply, _ host: Host, at now: Moment, isNew: (Claim) -> Bool
    ) {
        switch (command, reply) {
        case (.openSession(let id, let agent, let isExclusive), .session):
            if agent != nil { runs[host.index]?.agents.insert(id) }
            if isExclusive != true { runs[host.index]?.sharing.insert(id) }
            runs[host.index]?.connections[id, default: 0] += 1
        case (.endSession(let id), .session):
            runs[host.index]?.connections[id] = nil
            forget(id, host)
        case (.claim(_, let details, _), .held(let claim)),
            (.claim(_, let details, _), .pending(let claim)),
            (.take(_, let details, _, _), .held(let claim)),
            (.take(_, let details, _, _), .pending(let claim)):
            let isNew = isNew(claim)
            guard let id = details.session else {
                if case .claim = command, !details.isUntilOpened { claimedByHand(claim, host) }
                if case .take = command, claim.agent == nil { takenFromAgent(claim.article, host) }
                return
            }
            // A merge does not open a lock.
            let isOpen = isNew || runs[host.index]?.owned[claim.article]?.since == claim.since
            guard isOpen || !details.isUntilOpened else { return }
            claimed(claim, isNew: isNew, in: id, host)
            if isNew, details.takesBack {
                runs[host.index]?.owned[claim.article]?.isReceived = true
            }
            runs[host.index]?.owned[claim.article]?.leases[id] = details.lease.map { now + $0 }
        case (.wait(_, let details, let isLasting), .held(let claim)),
            (.wait(_, let details, let isLasting), .pending(let claim)):
            let isNew = isNew(claim)
            let isShared = details.session.map { runs[host.index]?.sharing.contains($0) } ?? true
            if isLasting, isShared == true {
                claimedByHand(claim, host)
            } else if let id = details.session {
                claimed(claim, isNew: isNew, in: id, host)
            }
        case (.claimAll(_, let details, let offline), .batch(let items)):
            for item in items {
                let single = Command.claim(item.article, details, offline: offline)
                answered(single, item.reply, host, at: now, isNew: isNew)
            }
        case (.releaseAll, .batch(let items)):
            for item in items { runs[host.index]?.owned[item.article] = nil }
        case (_, .released(let claim)) where claim.isHeld:
            // An agent has left its lock to the user's sessions.
            for id in runs[host.index]?.agents.sorted() ?? [] { forget(id, claim.article, host) }
            if let id = command.caller { forget(id, claim.article, host) }
            runs[host.index]?.owned[claim.article]?.isLasting = false
            runs[host.index]?.claimsByHand[claim.article] = nil
        case (_, .released(let claim)): runs[host.index]?.owned[claim.article] = nil
        default: return
        }
    }

    /// Records the requests by hand when they are made, because a turn in the queue has no reply.
    private func followRequestsByHand(_ action: Action, _ host: Host, _ state: NewsroomState) {
        guard case .command(_, let command) = action else { return }
        if !state.log.gate.defersCommands {
            let kept = runs[host.index]?.requestsByHand.filter {
                state.claim(of: $0, by: host.member)?.isHeld == true
                    || state.ownWait(for: $0) != nil || state.locking.undoDeadline(of: $0) != nil
            }
            runs[host.index]?.requestsByHand = kept ?? []
        }
        switch command {
        case .claim(let article, let details, _) where details.session == nil:
            runs[host.index]?.requestsByHand.insert(article)
        case .wait(let article, _, isLasting: true):
            runs[host.index]?.requestsByHand.insert(article)
        case .claimAll(let articles, let details, _) where details.session == nil:
            runs[host.index]?.requestsByHand.formUnion(articles)
        default: break
        }
    }

    private func recordReasonsToStay(_ host: Host, _ state: NewsroomState) {
        guard let run = runs[host.index] else { return }
        for (article, owned) in run.owned where !owned.mayStay {  // order-free: each on its own
            guard let own = state.claim(of: article, by: host.member), own.isHeld else { continue }
            let isGuestsFile =
                state.roster.isSeat(host.member) && state.locking.claims.isFile(article)
            let isProtected =
                run.requestsByHand.contains(article) || state.locking.isAgentClaim(own)
                || own.changes?.isByScript == true || isGuestsFile
            runs[host.index]?.owned[article]?.mayStay =
                own.isReserved || owned.isReceived && isProtected
        }
    }

    /// If the user takes an agent's lock over, only the user's sessions can end it.
    private func takenFromAgent(_ article: ArticleID, _ host: Host) {
        guard let run = runs[host.index], run.heldByAgents.contains(article) else { return }
        runs[host.index]?.claimsByHand[article] = nil
        runs[host.index]?.owned[article]?.isLasting = false
        for id in run.agents.sorted() { forget(id, article, host) }
        if runs[host.index]?.owned[article]?.sessions.isEmpty == true {
            runs[host.index]?.owned[article] = nil
        }
    }

    private func claimedByHand(_ claim: Claim, _ host: Host) {
        runs[host.index]?.claimsByHand[claim.article] = claim.since
        guard runs[host.index]?.owned[claim.article]?.since == claim.since else { return }
        runs[host.index]?.owned[claim.article]?.isLasting = true
    }

    /// Records that a session has opened an article. Until one does, its lock is not checked.
    private func claimed(_ claim: Claim, isNew: Bool, in session: SessionID, _ host: Host) {
        guard let run = runs[host.index] else { return }
        let known = run.owned[claim.article].flatMap { $0.since == claim.since ? $0 : nil }
        let isByHand = !isNew && run.claimsByHand[claim.article] == claim.since
        var owned =
            (isNew ? nil : known)
            ?? Owned(sessions: [], isLasting: isByHand, isReceived: !isNew, since: claim.since)
        owned.sessions.insert(session)
        if claim.isReserved { owned.isLasting = true }
        runs[host.index]?.owned[claim.article] = owned
    }

    /// Records the claims that the node made when a session's turn came. No reply reports them.
    private func recordTurns(_ effects: [Effect], _ host: Host, _ state: NewsroomState) {
        guard let run = runs[host.index] else { return }
        let waits = run.waits.merging(state.locking.waitQueue.waits) { $1 }
        for case .write(_, let records) in effects {
            for case .ownClaim(let claim, _) in records where claim.isHeld {
                guard claim.since == state.now.wall, claim.since != run.owned[claim.article]?.since,
                    let wait = waits[claim.article], let id = wait.session,
                    !wait.isLasting,
                    state.locking.sessionTable.claimOwners[claim.article]?.sessions.first == id
                else { continue }
                claimed(claim, isNew: true, in: id, host)
            }
        }
        runs[host.index]?.waits = state.locking.waitQueue.waits.filter { $0.value.session != nil }
    }

    /// Removes an ended session from all articles. It owns nothing if it reconnects.
    private func forget(_ id: SessionID, _ host: Host) {
        for article in runs[host.index]?.owned.keys.sorted() ?? [] { forget(id, article, host) }
    }

    private func forget(_ id: SessionID, _ article: ArticleID, _ host: Host) {
        runs[host.index]?.owned[article]?.sessions.remove(id)
        runs[host.index]?.owned[article]?.leases[id] = nil
    }

    /// Removes the owners whose lease has ended, or, without a lease, whose grace period has. The
    /// daemon does so on a tick, and before a sleep.
    private func forgetAbandoned(_ host: Host, _ state: NewsroomState, grace: Span) {
        guard let run = runs[host.index] else { return }
        let now = state.now.monotonic
        // order-free: each owner on its own
        for (article, owned) in run.owned {
            for id in owned.sessions {  // order-free: as above
                let away = now - (run.closed[id] ?? run.start)
                let isGone = run.connections[id] ?? 0 <= 0 && away >= grace
                let isKept =
                    state.roster.isSeat(host.member) && owned.sessions == [id]
                    && state.locking.claims.lockTable.lock(of: article)?.changes?.isBySession
                        == true
                if owned.leases[id].map({ now >= $0 }) ?? (isGone && !isKept) {
                    forget(id, article, host)
                }
            }
        }
    }

    private func checkReleases(
        _ host: Host, _ state: NewsroomState, _ effects: [Effect], isTick: Bool,
        _ simulation: Simulation
    ) {
        guard host.isHonest, let run = runs[host.index], !state.node.isStopping,
            state.roster.members[host.member] != nil
        else { return }
        for article in run.owned.keys.sorted() {
            guard let owned = run.owned[article],
                let own = state.locking.claims.lockTable.contests[article]?.contenders[host.member]?
                    .claim
            else { continue }
            let isOver = !owned.isLasting && owned.sessions.isEmpty
            let isHeld = own.isHeld && own.since == owned.since
            if isTick && isHeld && isOver && !owned.mayStay {
                simulation.fail(
                    .sessions,
                    "node \(host.index) holds \(article) after its sessions or leases ended")
            }
            if !isHeld && !isOver && owned.wasHeld && own.since == owned.since,
                !Sessions.writesLossNotice(of: article, effects),
                !isGranted(own, owned, run, at: state.now.monotonic)
            {
                simulation.fail(
                    .sessions,
                    "node \(host.index) released \(article), but "
                        + (owned.isLasting
                            ? "its editor did not" : "a session has it open: \(owned.sessions)"))
            }
        }
    }

    /// Returns whether an agent's exclusive claim went to a person whose ask was due.
    private func isGranted(_ released: Claim, _ owned: Owned, _ run: Run, at now: Moment) -> Bool {
        guard !owned.isLasting, owned.sessions.isDisjoint(with: run.sharing),
            let offer = released.offer, let waitRequest = offer.waitID,
            let asked = owned.asks[StampID(lamport: waitRequest, member: offer.member)]
        else { return false }
        return now - asked >= NewsroomLimits.yieldDeadline
    }

    /// Records which articles are still held. Many other events end claims, so a tick or the end of
    /// a session is blamed only for its own releases.
    private func recordHeldClaims(_ host: Host, _ state: NewsroomState) {
        for article in (runs[host.index]?.owned.keys.sorted() ?? []) {
            let own = state.locking.claims.lockTable.contests[article]?.contenders[host.member]?
                .claim
            let since = runs[host.index]?.owned[article]?.since
            runs[host.index]?.owned[article]?.wasHeld = own?.isHeld == true && own?.since == since
            guard own?.agent != nil else { continue }
            for waitRequest in state.locking.openAsks(about: article) where waitRequest.agent == nil
            {
                let id = StampID(lamport: waitRequest.lamport, member: waitRequest.member)
                let asked = runs[host.index]?.owned[article]?.asks[id] ?? state.now.monotonic
                runs[host.index]?.owned[article]?.asks[id] = asked
            }
        }
    }

    /// Returns whether the effects write the claim, which means that it is new.
    private static func writes(_ claim: Claim, _ effects: [Effect]) -> Bool {
        effects.contains {
            guard case .write(_, let records) = $0 else { return false }
            return records.contains {
                if case .ownClaim(let written, _) = $0 { written.id == claim.id } else { false }
            }
        }
    }

    private static func writesLossNotice(of article: ArticleID, _ effects: [Effect]) -> Bool {
        effects.contains {
            guard case .write(_, let records) = $0 else { return false }
            return records.contains {
                if case .notice(let notice) = $0 {
                    notice.isLoss && notice.article == article
                } else {
                    false
                }
            }
        }
    }
}
