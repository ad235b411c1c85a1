internal import Newsroom
internal import Replication

/// I15: among the facts that its author knows, a removal or a grant changes only its target.
final class Removals: Checker {
    /// While a change waits for the disk, facts can arrive that its author did not know. It is
    /// therefore checked only once, after the action that stages it.
    private var checked: Set<[FactID]> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, _, _) = observation, let process = host.process,
            process.state.membership.isStaging
        else { return }
        let change = process.state.membership.stagedFacts
        guard checked.insert(change.map(\.id)).inserted else { return }
        if let effect = Self.sideEffect(of: change, on: process.state.facts) {
            simulation.fail(.removals, "a roster change of node \(host.index) \(effect)")
        }
    }

    private static func sideEffect(of change: [Fact], on known: FactSet) -> String? {
        let before = known.roster
        var targets: Set<MemberID> = []
        var all = known.facts
        for fact in change {
            all[fact.id] = fact
            if case .removal(let removal) = fact.body { targets.insert(removal.member) }
            if case .grant(let grant) = fact.body { targets.insert(grant.member) }
        }
        guard !targets.isEmpty else { return nil }
        let after = Roster(newsroom: known.newsroom, facts: all)
        // Provisional members may be rivals for one invite.
        for id in before.admitted + after.admitted
        where !targets.contains(id) && before.members[id]?.role != after.members[id]?.role {
            return "changes the membership of \(TraceText.short(id))"
        }
        let reopens = after.usesLeft.keys.sorted().contains {
            known.facts[$0] != nil && before.usesLeft[$0] == nil
        }
        return reopens ? "reopens an invite" : nil
    }
}
