public import Replication

/// An admin's decision that a later roster change has voided, as a stored change that was signed
/// before 0.13.0 can.
public enum Lapse: Hashable, Sendable {
    /// A removed key is a member again.
    case removal(of: MemberID, by: MemberID)
    /// A withdrawn invite has uses left.
    case withdrawal(of: FactID, by: MemberID)
    /// A member has joined with an invite after its withdrawal.
    case admission(of: MemberID, withdrawnBy: MemberID)
}

extension FactSet {
    func findLapses() -> [Lapse] {
        let all = ordered
        let lastRecovery = all.last { $0.author.key == roster.genesis?.recoveryKey }
        let appointed = attestedAppointees(among: all)
        var lapses: [Lapse] = []
        var seen: Set<Bytes32> = []
        for fact in all {
            let wasAdmin = appointed.contains(fact.author)
            switch fact.body {
            case .removal(let removal):
                guard roster.includes(removal.member), removal.member != fact.author,
                    onceApplied(fact, wasAdmin: wasAdmin, lastRecovery: lastRecovery),
                    seen.insert(removal.member.key).inserted
                else { continue }
                lapses.append(.removal(of: removal.member, by: fact.author))
            case .withdrawal(let invite):
                guard wasAdmin || roster.everMember(fact.author)?.role == .admin,
                    !roster.withdrawn.contains(invite), seen.insert(invite.digest).inserted
                else { continue }
                lapses += consequences(ofLapsed: fact, invite)
            default: continue
            }
        }
        return lapses
    }

    /// Returns whether other facts show that a void removal was valid. Any key can sign one.
    private func onceApplied(_ removal: Fact, wasAdmin: Bool, lastRecovery: Fact?) -> Bool {
        let isListedInInvite = countedForRoster.contains(removal.id)
        if isListedInInvite { return true }
        if let remains = roster.remains[removal.author] { return remains.contains(removal.id) }
        guard roster.members[removal.author]?.role == .admin else { return wasAdmin }
        // The target outranks the author now. Only a recovery changes that.
        return lastRecovery.map { $0.lamport > removal.lamport } ?? false
    }

    /// Returns the keys whose appointment a removal lists as valid, whether or not it still is.
    private func attestedAppointees(among all: [Fact]) -> Set<MemberID> {
        var appointed: Set<MemberID> = []
        for fact in all where roster.remains[fact.author]?.contains(fact.id) == true {
            if case .grant(let grant) = fact.body { appointed.insert(grant.member) }
        }
        return appointed
    }

    private func consequences(ofLapsed withdrawal: Fact, _ id: FactID) -> [Lapse] {
        // An admin admits everybody who has joined before she withdraws an invite.
        let latecomers = roster.orderedIDs.filter { member in
            guard invite(of: member)?.id == id else { return false }
            let admission = roster.members[member]?.admission.flatMap { facts[$0] }
            return admission.map { $0.lamport > withdrawal.lamport } ?? true
        }
        var lapses = latecomers.map { Lapse.admission(of: $0, withdrawnBy: withdrawal.author) }
        if roster.usesLeft[id] != nil { lapses.append(.withdrawal(of: id, by: withdrawal.author)) }
        return lapses
    }
}
