internal import Newsroom
internal import Replication

/// I6: a member that an admin admitted is not evicted because another machine used the same invite
/// code, unless a different admin admitted that machine.
final class Admissions: Checker {
    private struct AdmittedMembers {
        let digest: Bytes32
        let admitted: Set<MemberID>
    }

    /// Each node's admitted members as of the last change to its facts.
    private var lastAdmitted = PerHost<AdmittedMembers>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        if case .starts(let host, _) = observation { lastAdmitted[host.index] = nil }
        guard let host = simulation.changedHost, let process = host.process,
            lastAdmitted[host.index]?.digest != process.state.facts.digest
        else { return }
        let facts = process.state.facts
        for member in (lastAdmitted[host.index]?.admitted ?? []).sorted()
        where facts.exclusionReason(of: member) == .inviteUsed
            && !hasRival(member, facts, simulation)
        {
            simulation.fail(
                .strangers,
                "node \(host.index) evicts \(TraceText.short(member)) for a later joiner")
        }
        // order-free: a set
        let admitted = facts.roster.members.values.filter { $0.admission != nil }.map(\.id)
        lastAdmitted[host.index] = AdmittedMembers(digest: facts.digest, admitted: Set(admitted))
    }

    /// Returns whether the evicted member's invite can legitimately have competing admissions. That
    /// is so if several admins admitted its users, or if the admin has since been removed, has
    /// restarted and may have lost the first admission, or has a key that runs on two machines.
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
