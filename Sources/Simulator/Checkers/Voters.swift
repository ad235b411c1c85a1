internal import Newsroom
internal import Replication

/// Who votes under the policy `quorum`: no configuration has two successors, whoever looks; and
/// once faults have stopped all members for good vote, where a majority is left to agree to it.
final class Voters: Checker {
    private var next: [FactID: FactID] = [:]
    /// After these the recovery key has decided: alone, and whatever others had decided unheard.
    private var recovered: Set<FactID> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .reduced:
            guard let host = simulation.changedHost, let state = host.process?.state,
                host.newsroom == simulation.founded.newsroom
            else { return }
            follow(state.facts.voters.decided.suffix(3), host, simulation)
        case .finished: settled(simulation)
        default: return
        }
    }

    private func follow(
        _ decided: ArraySlice<VoterChain.Decided>, _ host: Host, _ simulation: Simulation
    ) {
        let facts = host.process?.state.facts.facts ?? [:]
        let recovery = host.process?.state.roster.genesis?.recoveryKey
        for (last, following) in zip(decided, decided.dropFirst()) {
            if facts[following.id]?.author.key == recovery { recovered.insert(last.id) }
            guard !recovered.contains(last.id) else { continue }
            guard let known = next[last.id] else {
                next[last.id] = following.id
                continue
            }
            // Whoever lost its disk, or never kept its word, may have agreed to two.
            if known != following.id,
                simulation.hosts.allSatisfy({ !$0.isTainted && !$0.hasMisbehaved })
            {
                simulation.fail(
                    .voters, "node \(host.index) knows of other voters than those decided before")
            }
        }
    }

    private func settled(_ simulation: Simulation) {
        for host in simulation.newsroomHosts {
            guard let state = host.process?.state, let current = state.facts.voters.current,
                current.configuration.hasMajority(in: state.membersHere),
                !simulation.hosts.contains(where: \.isTainted)
            else { continue }
            let voters = current.configuration.voters
            if voters != state.facts.voters.called {
                simulation.fail(
                    .voters,
                    "for node \(host.index) \(voters.count) members vote at the end, and "
                        + "\(state.facts.voters.called.count) are to")
            } else if state.facts.voters.isSealed(by: host.member) {
                simulation.fail(.voters, "node \(host.index) acknowledges nothing at the end")
            }
        }
    }
}
