internal import Replication

/// Chooses the facts that stay valid when a member is removed.
///
/// Facts about former members stay too. Bo appoints Cy, Cy removes Fred, and Cy is removed. Fred's
/// removal still depends on Cy's appointment, so Bo's removal must list that.
extension FactSet {
    /// The order in which facts are kept if a removal cannot list them all.
    private enum Priority: Comparable {
        /// A removal or a withdrawal, or a fact that made somebody an admin.
        case keepsOut
        case aboutMember
        case other
    }

    /// Returns the member's facts that are in effect, and the redemptions of its invites.
    func retainedFacts(of member: MemberID) -> [FactID] {
        var retained: [(id: FactID, priority: Priority)] = []
        for fact in ordered {
            if case .member(let redemption) = fact.body {
                guard facts[redemption.invite]?.author == member,
                    let priority = priority(ofRedemption: fact.id)
                else { continue }
                retained += [(redemption.invite, priority), (fact.id, priority)]
            } else if fact.author == member, let priority = priority(of: fact) {
                retained.append((fact.id, priority))
            }
        }
        var seen: Set<FactID> = []
        let ids = retained.sorted { $0.priority < $1.priority }.map(\.id)
        return Array(ids.filter { seen.insert($0).inserted }.prefix(NewsroomLimits.remainingFacts))
    }

    /// Returns nil if the fact has no effect.
    private func priority(of fact: Fact) -> Priority? {
        switch fact.body {
        case .admission(let admission): return priority(ofRedemption: admission.redemption)
        case .grant(let grant):
            return roster.everMember(grant.member)?.role == .admin ? .keepsOut : nil
        case .removal(let removal):
            guard let removed = roster.removed[removal.member] else { return nil }
            return removed.member == nil ? .other : .keepsOut
        case .withdrawal(let invite):
            guard roster.withdrawn.contains(invite) else { return nil }
            // The author's own invites end with its removal anyway.
            let isColleagues = facts[invite].map { $0.author != fact.author } ?? false
            return isColleagues ? .keepsOut : .other
        case .rename(let names): return roster.members[fact.author]?.names == names ? .other : nil
        default: return nil
        }
    }

    private func priority(ofRedemption id: FactID) -> Priority? {
        guard let joiner = facts[id].flatMap({ roster.everMember($0.author) }),
            joiner.redemption == id
        else { return nil }
        if joiner.role == .admin { return .keepsOut }
        return roster.includes(joiner.id) ? .aboutMember : .other
    }
}
