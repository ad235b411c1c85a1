internal import Newsroom
internal import Replication

/// Checks that a roster change is on its author's disk before it takes effect there, and therefore
/// before it is answered or sent. A change whose write failed must not reappear after a restart.
final class DurableFacts: Checker {
    /// The facts that were written to any disk or received over a link.
    private var durable: Set<FactID> = []
    /// For each host, the changes whose write failed in the current run.
    private var refused = PerHost<Set<FactID>>()
    private var digests = PerHost<Bytes32>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, let boot):
            let ids = boot.facts.map(\.id)
            if refused[host.index]?.isDisjoint(with: ids) == false {
                simulation.fail(
                    .refused, "node \(host.index) starts with a change whose write failed")
            }
            refused[host.index] = nil
            durable.formUnion(ids)
        case .reduced(let host, .written(_, let records), _):
            for case .fact(let fact) in records
            where refused[host.index]?.contains(fact.id) != true {
                durable.insert(fact.id)
            }
        case .reduced(let host, .refused(_, let records), _):
            for case .fact(let fact) in records where isUnwrittenChange(fact, of: host) {
                refused[host.index] = (refused[host.index] ?? []).union([fact.id])
            }
        // A copy of the host's key may have signed them on another machine.
        case .reduced(let host, .message(_, .facts(let facts)), _):
            durable.formUnion(facts.map(\.id))
            refused[host.index]?.subtract(facts.map(\.id))
        default: break
        }
        guard let host = observation.changedHost, let process = host.process,
            digests[host.index] != process.state.facts.digest
        else { return }
        digests[host.index] = process.state.facts.digest
        if process.state.facts.facts.values.contains(where: { isUnwrittenChange($0, of: host) }) {
            simulation.fail(
                .refused, "node \(host.index) applies its roster change before writing it")
        }
    }

    private func isUnwrittenChange(_ fact: Fact, of host: Host) -> Bool {
        guard host.isHonest, fact.author == host.member else { return false }
        return switch fact.body {
        case .invite, .admission, .withdrawal, .grant, .removal, .rename, .newsroomKey:
            !durable.contains(fact.id)
        case .genesis, .member, .configuration, .seal, .acceptance, .unknown: false
        }
    }
}
