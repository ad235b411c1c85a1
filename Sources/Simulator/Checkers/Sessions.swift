internal import Newsroom

/// Checks that a claim is released on time after its last session disconnects, and not earlier. The
/// checker counts connections and claims itself. See Architecture.md, Sessions.
final class Sessions: Checker {
    private struct Owned {
        var sessions: Set<SessionID>
        /// Whether the editor also claimed the article outside a session, so that no session
        /// releases it.
        var isLasting: Bool
        /// The start of the tenure. The holder's later claims of the article keep this time.
        let since: WallTime
        var wasHeld = true
    }

    private struct Run {
        let number: Int
        let start: Moment
        var connections: [SessionID: Int] = [:]
        var closed: [SessionID: Moment] = [:]
        var owned: [ArticleID: Owned] = [:]

        func isInUse(by event: Event) -> Bool {
            switch event {
            case .command, .written: true
            default: !owned.isEmpty || !connections.isEmpty
            }
        }
    }

    private var runs: [Int: Run] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, let boot): start(host, boot, simulation)
        case .stopped(let host): runs[host.index] = nil
        case .reduced(let host, let event, let effects):
            // A Byzantine node still serves its own programs correctly, so track it too.
            guard runs[host.index]?.isInUse(by: event) == true, let state = host.process?.state
            else { return }
            note(event, effects, host, state)
            switch event {
            case .tick:
                forgetAbandoned(host, state)
                checkReleases(host, state, effects, isTick: true, simulation)
            case .command(_, .endSession):
                checkReleases(host, state, effects, isTick: false, simulation)
            default: break
            }
            recordHeldClaims(host, state)
        default: return
        }
    }

    private func start(_ host: Host, _ boot: Boot, _ simulation: Simulation) {
        var run = Run(
            number: host.runs, start: host.clock.time(at: simulation.now).monotonic)
        for claim in boot.ownClaims where claim.isHeld {
            guard let owners = boot.claimOwners[claim.article] else { continue }
            run.owned[claim.article] = Owned(
                sessions: Set(owners.sessions), isLasting: owners.isLasting, since: claim.since)
        }
        runs[host.index] = run
    }

    private func note(
        _ event: Event, _ effects: [Effect], _ host: Host, _ state: NewsroomState
    ) {
        switch event {
        case .sessionClosed(let id):
            // A session whose opening failed with a disk error is not open.
            guard let open = runs[host.index]?.connections[id], open > 0 else { break }
            runs[host.index]?.connections[id] = open - 1
            if open == 1 { runs[host.index]?.closed[id] = state.now.monotonic }
        default: break
        }
        // Commands that waited for stamps can be answered together. A claim is new only for the
        // first of them.
        var answers: Set<StampID> = []
        for case .answer(let request, let reply) in effects {
            guard let command = host.process?.waiting[request] else { continue }
            answered(command, reply, host) { claim in
                answers.insert(claim.id).inserted && Sessions.writes(claim, effects)
            }
        }
    }

    private func answered(
        _ command: Command, _ reply: Reply, _ host: Host, isNew: (Claim) -> Bool
    ) {
        switch (command, reply) {
        case (.openSession(let id, _, _), .session):
            runs[host.index]?.connections[id, default: 0] += 1
        case (.endSession(let id), .session):
            runs[host.index]?.connections[id] = nil
            forget(id, host)
        case (.claim(_, let details, _), .held(let claim)),
            (.claim(_, let details, _), .pending(let claim)),
            (.take(_, let details, _, _), .held(let claim)),
            (.take(_, let details, _, _), .pending(let claim)):
            claimed(claim, isNew: isNew(claim), in: details.session, host)
        case (.wait(_, let details, let isLasting), .held(let claim)),
            (.wait(_, let details, let isLasting), .pending(let claim)):
            claimed(claim, isNew: isNew(claim), in: isLasting ? nil : details.session, host)
        case (.claimAll(_, let details, let offline), .batch(let items)):
            for item in items {
                let single = Command.claim(item.article, details, offline: offline)
                answered(single, item.reply, host, isNew: isNew)
            }
        case (.releaseAll, .batch(let items)):
            for item in items { runs[host.index]?.owned[item.article] = nil }
        case (_, .released(let claim)): runs[host.index]?.owned[claim.article] = nil
        default: return
        }
    }

    /// Records the sessions that own a claim. An article with no record belongs to the daemon
    /// itself.
    private func claimed(
        _ claim: Claim, isNew: Bool, in session: SessionID?, _ host: Host
    ) {
        var owned = runs[host.index]?.owned[claim.article]
        if isNew || owned?.since != claim.since { owned = nil }
        if let session {
            let last = owned ?? Owned(sessions: [], isLasting: !isNew, since: claim.since)
            owned = last
            owned?.sessions.insert(session)
        } else {
            owned?.isLasting = true
        }
        runs[host.index]?.owned[claim.article] = owned
    }

    /// Removes an ended session from all articles. It owns nothing if it reconnects.
    private func forget(_ id: SessionID, _ host: Host) {
        for article in runs[host.index]?.owned.keys.sorted() ?? [] {
            runs[host.index]?.owned[article]?.sessions.remove(id)
        }
    }

    /// Ends the sessions whose grace period has expired. The daemon does so on a tick.
    private func forgetAbandoned(_ host: Host, _ state: NewsroomState) {
        guard let run = runs[host.index] else { return }
        // order-free: sorted
        for id in Set(run.owned.values.flatMap(\.sessions)).sorted() {
            let away = state.now.monotonic - (run.closed[id] ?? run.start)
            if run.connections[id] ?? 0 <= 0, away >= NewsroomLimits.sessionGrace {
                forget(id, host)
            }
        }
    }

    private func checkReleases(
        _ host: Host, _ state: NewsroomState, _ effects: [Effect], isTick: Bool,
        _ simulation: Simulation
    ) {
        guard host.isHonest, let run = runs[host.index], !state.isStopping,
            state.roster.members[host.member] != nil
        else { return }
        for article in run.owned.keys.sorted() {
            guard let owned = run.owned[article],
                let own = state.lockTable.contests[article]?.contenders[host.member]?.claim
            else { continue }
            let isOver = !owned.isLasting && owned.sessions.isEmpty
            let isHeld = own.isHeld && own.since == owned.since
            if isTick && isHeld && isOver {
                simulation.fail(
                    .sessions, "node \(host.index) holds \(article) after its sessions ended")
            }
            if !isHeld && !isOver && owned.wasHeld && own.since == owned.since,
                !Sessions.writesLossNotice(of: article, effects)
            {
                simulation.fail(
                    .sessions,
                    "node \(host.index) released \(article), but "
                        + (owned.isLasting
                            ? "its editor did not" : "a session has it open: \(owned.sessions)"))
            }
        }
    }

    /// Records which articles are still held. Many other events end claims, so a tick or the end of
    /// a session is blamed only for its own releases.
    private func recordHeldClaims(_ host: Host, _ state: NewsroomState) {
        for article in (runs[host.index]?.owned.keys.sorted() ?? []) {
            let own = state.lockTable.contests[article]?.contenders[host.member]?.claim
            let since = runs[host.index]?.owned[article]?.since
            runs[host.index]?.owned[article]?.wasHeld = own?.isHeld == true && own?.since == since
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
                if case .notice(let notice) = $0 { notice.article == article } else { false }
            }
        }
    }
}
