package import Replication

/// Invites, promotions and removals by admins.
extension MembershipLayer {
    package mutating func grant(_ other: MemberID, _ signing: any Signing) -> RosterProposal {
        switch refusal(of: .promotion, of: other) {
        case nil:
            let admission = admissions(of: [other], signing)
            return .facts(admission + [sign(.grant(Grant(member: other)), signing)])
        case .isAdmin?: return .answer(.adopted)
        default: return .answer(.forbidden)
        }
    }

    /// Removes a member, unless it is a senior admin. The members that it admitted stay, and its
    /// decisions about others remain in effect.
    package mutating func remove(_ other: MemberID, _ reason: Text?, _ signing: any Signing)
        -> RosterProposal
    {
        guard refusal(of: .removal, of: other) == nil else { return .answer(.forbidden) }
        return .facts(removal(of: other, reason, signing))
    }

    /// Returns the facts that remove a member, and its seats, whose keys it has.
    mutating func removal(of other: MemberID, _ reason: Text?, _ signing: any Signing) -> [Fact] {
        removals(of: [other] + roster.seats(of: other).filter { $0 != other }, reason, signing)
    }

    /// A provisional member is admitted before its removal, so that its invite's use stays taken.
    mutating func removals(of others: [MemberID], _ reason: Text?, _ signing: any Signing) -> [Fact]
    {
        let removals = others.map {
            Removal(member: $0, remains: facts.retainedFacts(of: $0), reason: reason)
        }
        return admissions(of: others, signing) + removals.map { sign(.removal($0), signing) }
    }

    /// Removes this member from the newsroom permanently.
    package mutating func leave(_ signing: any Signing) -> RosterProposal {
        guard refusal(of: .departure, of: member) == nil else { return .answer(.forbidden) }
        let removal = Removal(member: member, remains: facts.retainedFacts(of: member))
        return .facts([sign(.removal(removal), signing)])
    }

    package mutating func rename(to names: Names, _ signing: any Signing) -> RosterProposal {
        guard names != roster.members[member]?.names else { return .answer(.adopted) }
        return .facts([sign(.rename(names), signing)])
    }

    /// Signs an invite. The daemon generates the invite's key; the core knows only the
    /// public half.
    package mutating func invite(_ invite: Invite, _ signing: any Signing) -> RosterProposal {
        var invite = invite
        invite.removals = facts.newestRemovals
        return .facts([sign(.invite(invite), signing)])
    }

    /// Withdraws an invite. Members who joined with it stay.
    package mutating func withdraw(_ invite: FactID, _ signing: any Signing) -> RosterProposal {
        guard case .invite? = facts.facts[invite]?.body else { return .answer(.noInvite) }
        // Admit the current provisional members before the invite ends.
        let admitted = admissions(of: roster.provisional, signing)
        return .facts(admitted + [sign(.withdrawal(invite), signing)])
    }

    /// Signs a fact as this member, with a new stamp.
    mutating func sign(_ body: FactBody, _ signing: any Signing) -> Fact {
        signing.sign(body, lamport: node.clock.tick())
    }
}

extension FactSet {
    /// Returns the facts that stay valid when a member is removed: its invites with which current
    /// members joined, those members' redemptions, its effective admissions, grants and removals,
    /// and its current rename.
    func retainedFacts(of member: MemberID) -> [FactID] {
        var invites: Set<FactID> = []
        var remains: [FactID] = []
        for fact in ordered {
            switch fact.body {
            case .member(let redemption):
                guard facts[redemption.invite]?.author == member,
                    roster.members[fact.author]?.redemption == fact.id
                else { continue }
                remains.append(fact.id)
                if invites.insert(redemption.invite).inserted { remains.append(redemption.invite) }
            case .admission where fact.author == member:
                if counted.contains(fact.id) { remains.append(fact.id) }
            case .grant(let grant) where fact.author == member:
                if roster.members[grant.member]?.role == .admin { remains.append(fact.id) }
            case .rename(let names) where fact.author == member:
                if roster.members[member]?.names == names { remains.append(fact.id) }
            case .removal(let removal) where fact.author == member:
                if roster.removed[removal.member] != nil { remains.append(fact.id) }
            default: continue
            }
        }
        return remains
    }

    func wouldRemove(_ member: MemberID, with fact: Fact) -> Bool {
        var candidates = facts
        candidates[fact.id] = fact
        return Roster(newsroom: newsroom, facts: candidates).removed[member] != nil
    }
}
