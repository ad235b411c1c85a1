internal import Newsroom
internal import Replication

/// I6: nobody whom an admin admitted is out because somebody else used the same code, unless
/// another admin admitted that one.
final class Admissions: Checker {
    private struct Look {
        let digest: Bytes32
        let admitted: Set<MemberID>
    }

    /// What each node knew of it when its facts changed last.
    private var looks = PerHost<Look>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        if case .starts(let host, _) = observation { looks[host.index] = nil }
        guard let host = simulation.changedHost, let process = host.process,
            looks[host.index]?.digest != process.state.facts.digest
        else { return }
        let facts = process.state.facts
        for member in (looks[host.index]?.admitted ?? []).sorted()
        where facts.loss(of: member) == .inviteUsed && !hasRival(member, facts, simulation) {
            simulation.fail(
                .strangers,
                "node \(host.index) puts \(TraceText.short(member)) out for who came later")
        }
        // order-free: a set
        let admitted = facts.roster.members.values.filter { $0.admission != nil }.map(\.id)
        looks[host.index] = Look(digest: facts.digest, admitted: Set(admitted))
    }

    /// Whether several admins admitted somebody by a lost member's invite, or one who is out since,
    /// or who may have forgotten the first one in a crash, or not know it: its key is on two
    /// machines.
    private func hasRival(
        _ member: MemberID, _ facts: FactSet, _ simulation: Simulation
    ) -> Bool {
        let invite = facts.roster.refused[member]
        // order-free: a set
        let admins = facts.facts.values.compactMap { fact -> MemberID? in
            guard case .admission(let admission) = fact.body,
                case .member(let redemption)? = facts.facts[admission.redemption]?.body,
                redemption.invite == invite
            else { return nil }
            return fact.author
        }
        return Set(admins).count != 1
            || admins.contains { admin in
                !facts.roster.includes(admin)
                    || simulation.hosts.contains { $0.member == admin && $0.runs > 1 }
                    || simulation.hosts.count { $0.member == admin } > 1
            }
    }
}
