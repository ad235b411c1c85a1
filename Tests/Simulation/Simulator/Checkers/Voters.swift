internal import Newsroom
internal import Replication

/// Checks the voters under `quorum`: no configuration has two successors on any nodes. After the
/// faults stop, every confirmed member must become a voter, provided that a majority remains to
/// approve the change.
final class Voters: Checker {
    private var next: [FactID: FactID] = [:]
    /// The configurations whose successor was set by the recovery key, which overrides any decision
    /// that it had not heard of.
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
            // A voter that lost its disk or broke its promises may have accepted two successors.
            if known != following.id,
                !simulation.isExempt(from: .voters)
            {
                simulation.fail(
                    .voters, "node \(host.index) has a conflicting voter configuration")
            }
        }
    }

    private func settled(_ simulation: Simulation) {
        for host in simulation.newsroomHosts {
            guard let state = host.process?.state, let current = state.facts.voters.current,
                current.configuration.hasMajority(in: state.peers.membersHere),
                !simulation.hosts.contains(where: \.isTainted)
            else { continue }
            let voters = current.configuration.voters
            if voters != state.facts.voters.targetVoters {
                simulation.fail(
                    .voters,
                    "node \(host.index) has \(voters.count) voters at the end, expected "
                        + "\(state.facts.voters.targetVoters.count)")
            } else if state.facts.voters.isSealed(by: host.member) {
                simulation.fail(.voters, "node \(host.index) still withholds acks at the end")
            }
        }
    }
}
