internal import Newsroom
internal import Replication

/// I13: the last revision that a node knows of an article never goes back to an earlier one, not
/// even across a restart.
final class LastRevisions: Checker {
    private struct Known {
        /// The last revision of each article after the node's last action.
        var last: [ArticleID: Revision] = [:]
        /// The last revision of each article when no write was last pending.
        var durable: [ArticleID: Revision] = [:]
    }

    private var known = PerHost<Known>()
    /// When each revision was saved, in simulation time.
    private var saved: [Revision: Instant] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .tainted(let host): known[host.index] = nil
        case .starts(let host, _):
            let durable = known[host.index]?.durable ?? [:]
            known[host.index]?.last = durable
        case .reduced(let host, let action, let effects):
            guard simulation.changedHost != nil || action.isWritten, let process = host.process
            else { return }
            var mine = known[host.index].take() ?? Known()
            forgetExpired(effects, in: &mine)
            process.ask { compare(&mine, with: $0, of: host, simulation) }
            if case .written(let write, _) = action, !process.state.log.isAwaiting(write: write + 1)
            {
                mine.durable = mine.last
            }
            known[host.index] = mine
        default: return
        }
    }

    private func forgetExpired(_ effects: [Effect], in known: inout Known) {
        for case .write(_, let records) in effects {
            for case .memory(.forgetSave(let article, _)) in records {
                known.last[article] = nil
                known.durable[article] = nil
            }
        }
    }

    private func compare(
        _ known: inout Known, with state: NewsroomState, of host: Host, _ simulation: Simulation
    ) {
        for article in Set(known.last.keys).union(state.locking.claims.lockTable.contests.keys)
            .sorted()
        {
            let before = known.last[article]
            let now = state.locking.claims.lastRevision(of: article)
            guard now != before else { continue }
            known.last[article] = now
            if let now, saved[now] == nil { saved[now] = simulation.now }
            guard let before, now.map({ isEarlier($0, than: before) }) ?? true else { continue }
            simulation.fail(
                .lastRevision,
                "node \(host.index) went back from revision \(before.name) of \(article) to "
                    + (now.map { "\($0.name)" } ?? "none"))
        }
    }

    /// Returns whether `one` precedes `other`. Saves are ordered by position, but a save from a
    /// node that was away can have a lower position and still be the later one.
    private func isEarlier(_ one: Revision, than other: Revision) -> Bool {
        guard let position = one.position, let otherPosition = other.position,
            let time = saved[one], let otherTime = saved[other]
        else { return false }
        return position < otherPosition && time <= otherTime
    }
}

extension Action {
    fileprivate var isWritten: Bool { if case .written = self { true } else { false } }
}
