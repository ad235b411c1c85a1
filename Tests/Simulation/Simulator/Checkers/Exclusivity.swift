internal import Newsroom
internal import Replication

/// Checks that an exclusive session shares no claim and no place in line, that its release ends no
/// other program's claim, and that no person loses a lock to an agent's ask. `Sessions` checks the
/// leases.
final class Exclusivity: Checker {
    /// The sessions that were opened as exclusive. Unlike a daemon, the checker remembers them
    /// across restarts.
    private var exclusive: Set<SessionID> = []
    /// Each node's waits and claim owners after its previous action.
    private var waits = PerHost<[ArticleID: Wait]>()
    private var owners = PerHost<[ArticleID: ClaimOwners]>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.hasAgents else { return }
        if case .starts(let host, _) = observation { waits[host.index] = nil }
        guard case .reduced(let host, let action, let effects) = observation,
            simulation.changedHost != nil, let state = host.process?.state
        else { return }
        if case .command(_, .openSession(let id, _, true?)) = action { exclusive.insert(id) }
        let failure =
            sharedClaim(state) ?? sharedWait(state, before: waits[host.index] ?? [:])
            ?? foreignEffect(action, effects, state, before: owners[host.index] ?? [:])
            ?? lossToAgent(effects, state)
        if let failure { simulation.fail(.agents, "node \(host.index) \(failure)") }
        waits[host.index] = state.locking.waitQueue.waits
        owners[host.index] = state.locking.sessionTable.claimOwners
    }

    private func isExclusive(_ sessions: SessionID?...) -> Bool {
        sessions.contains { $0.map(exclusive.contains) ?? false }
    }

    private func sharedClaim(_ state: NewsroomState) -> String? {
        let shared = state.locking.sessionTable.claimOwners.filter { _, owners in
            (owners.lifetime != .whileOpen || owners.sessions.count > 1)
                && owners.sessions.contains(where: exclusive.contains)
        }.keys.min()
        return shared.map { "has a second owner for an exclusive session's claim of \($0)" }
    }

    private func sharedWait(_ state: NewsroomState, before: [ArticleID: Wait]) -> String? {
        let shared = state.locking.waitQueue.waits.filter { article, wait in
            guard let last = before[article], last.entry.lamport == wait.entry.lamport
            else {
                return wait.isLasting && isExclusive(wait.session)
            }
            return last.session != wait.session && isExclusive(last.session, wait.session)
        }.keys.min()
        return shared.map { "shares an exclusive session's place in line for \($0)" }
    }

    /// Checks the asks and releases that were answered at once, whose earlier state is known.
    private func foreignEffect(
        _ action: Action, _ effects: [Effect], _ state: NewsroomState,
        before: [ArticleID: ClaimOwners]
    ) -> String? {
        guard case .command(let request, let command) = action else { return nil }
        for case .answer(request, let reply) in effects {
            switch (command, reply) {
            case (.release(let article, _, _, let id?, _), .released)
            where isExclusive(id) && before[article]?.sessions != [id]:
                return "released another program's claim of \(article) for an exclusive session"
            case (.ask(let article, let question), .asked):
                guard let wait = state.locking.waitQueue.waits[article],
                    wait.session != question.session,
                    isExclusive(wait.session, question.session)
                else { continue }
                return "added an ask to another program's wait for \(article)"
            default: continue
            }
        }
        return nil
    }

    private func lossToAgent(_ effects: [Effect], _ state: NewsroomState) -> String? {
        for case .write(_, let records) in effects {
            for case .ownClaim(let claim, _) in records
            where claim.loss?.reason == .unanswered && claim.agent == nil {
                guard claim.loss?.at == state.now.wall, let recipient = claim.offer?.member,
                    let ask = state.locking.waitQueue.lines[claim.article]?[recipient]?.ask,
                    ask.message == AgentWorkload.message
                else { continue }
                return "gave a person's lock on \(claim.article) to an agent that asked"
            }
        }
        return nil
    }
}
