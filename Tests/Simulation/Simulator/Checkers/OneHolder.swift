internal import Newsroom
internal import Replication

/// I2: in each node's state, an article has at most one holder, and the holder is a member.
final class OneHolder: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .reduced:
            guard let host = simulation.changedHost, let process = host.process else { return }
            checkHolders(at: process, of: host, simulation)
        case .converged, .finished:
            for host in simulation.hosts { compareViews(of: host, simulation) }
        default: return
        }
    }

    private func checkHolders(at process: Process, of host: Host, _ simulation: Simulation) {
        // order-free: any of them
        for contest in process.state.locking.claims.lockTable.contests.values {
            guard let lock = contest.lock?.claim else { continue }
            if !process.state.roster.includes(lock.member) {
                simulation.fail(
                    .oneHolder, "node \(host.index) shows \(lock.article) held by a non-member")
            }
        }
    }

    /// Checks that `byline who` and `byline locks` would show the same holders.
    private func compareViews(of host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state else { return }
        var editing: [ArticleID: [MemberID]] = [:]
        for view in state.locking.presence {
            for article in view.editing { editing[article, default: []].append(view.member.id) }
        }
        for lock in state.locking.claims.locks
        where editing[lock.claim.article] != [lock.claim.member] {
            simulation.fail(
                .oneHolder, "node \(host.index) shows \(lock.claim.article) with two holders")
        }
        if editing.count != state.locking.claims.locks.count {
            simulation.fail(.oneHolder, "node \(host.index) shows an editor without a lock")
        }
    }
}
