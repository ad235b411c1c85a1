internal import Newsroom
internal import Replication

/// I14: no ordinary or automatic claim supersedes a lock that its node knows to be unsaved. Also,
/// every take-over and gift that waits for a yield is answered in the end.
final class UnsavedLocks: Checker {
    /// The colleagues' unsaved locks that each node knew after its last action.
    private var known = PerHost<[ArticleID: Claim]>()
    /// When each node's last take-over began. It may be claimed again in the same millisecond.
    private var takeovers = PerHost<[ArticleID: WallTime]>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _): known[host.index] = nil
        case .reduced(let host, _, let effects):
            guard simulation.options.hasWriters, simulation.changedHost != nil,
                let process = host.process
            else { return }
            for case .write(_, let records) in effects where host.isHonest {
                for case .ownClaim(let claim, _) in records where claim.isHeld {
                    checkClaim(claim, host, process, simulation)
                }
            }
            known[host.index] = process.state.locking.claims.lockTable.contests.compactMapValues {
                contest in
                contest.lock.flatMap {
                    $0.claim.isUnsaved && $0.claim.member != host.member ? $0.claim : nil
                }
            }
        case .finished: checkAnswers(simulation)
        default: return
        }
    }

    private func checkClaim(
        _ claim: Claim, _ host: Host, _ process: Process, _ simulation: Simulation
    ) {
        let isTaken = process.waiting.values.contains {
            guard case .take(claim.article, let details, _, _) = $0 else { return false }
            return details.agent == nil
        }
        if isTaken { takeovers[host.index, default: [:]][claim.article] = claim.since }
        guard takeovers[host.index]?[claim.article] != claim.since else { return }
        let contenders = process.state.locking.claims.lockTable.contests[claim.article]?.contenders
        guard let lock = known[host.index]?[claim.article], claim.term > lock.term,
            // A claim that is certified later counts too, unless it began as a take-over.
            claim.since == process.state.now.wall
                || process.state.policy == .quorum && !claim.isTakeover,
            let now = contenders?[lock.member]?.claim,
            now.id == lock.id, now.isHeld, now.isUnsaved,
            // The same action may have shown that another claim had replaced it.
            claim.supersedes.first == lock.id
        else { return }
        simulation.fail(
            .unsavedLocks,
            "node \(host.index) claimed over the unsaved \(TraceText.name(lock))"
        )
    }

    private func checkAnswers(_ simulation: Simulation) {
        for host in simulation.newsroomHosts {
            // order-free: any of them
            for command in host.process.map({ Array($0.waiting.values) }) ?? [] {
                switch command {
                case .take, .give, .answer:
                    simulation.fail(.liveness, "node \(host.index) never answered a hand-over")
                default: continue
                }
            }
        }
    }
}
