internal import Replication

/// How admins invite, name admins and remove members, and what follows from a removal.
extension NewsroomState {
    mutating func grant(_ other: MemberID, _ out: inout Outbox) {
        switch refusal(of: .promotion, of: other) {
        case nil:
            let admission = admissions(of: [other], out.signing)
            stage(admission + [sign(.grant(Grant(member: other)), out.signing)], &out)
        case .isAdmin?: out.answer(.adopted)
        default: out.answer(.forbidden)
        }
    }

    /// Removes a member, if that has an effect: a senior admin stays. Whom it let in stays, and
    /// what it decided about others.
    mutating func remove(_ other: MemberID, _ reason: Text?, _ out: inout Outbox) {
        guard refusal(of: .removal, of: other) == nil else { return out.answer(.forbidden) }
        stage(removal(of: other, reason, out.signing), &out)
    }

    /// The facts that remove a member. A provisional one is admitted first, so that the use of its
    /// invite stays taken.
    mutating func removal(of other: MemberID, _ reason: Text?, _ signing: any Signing) -> [Fact] {
        let removal = Removal(member: other, remains: facts.standing(of: other), reason: reason)
        return admissions(of: [other], signing) + [sign(.removal(removal), signing)]
    }

    /// This member leaves for good.
    mutating func leave(_ out: inout Outbox) {
        guard refusal(of: .departure, of: member) == nil else { return out.answer(.forbidden) }
        let removal = Removal(member: member, remains: facts.standing(of: member))
        stage([sign(.removal(removal), out.signing)], &out)
    }

    mutating func rename(to names: Names, _ out: inout Outbox) {
        guard names != roster.members[member]?.names else { return out.answer(.adopted) }
        stage([sign(.rename(names), out.signing)], &out)
    }

    /// Lets one more in. The shell drew the invite's key, of which the core knows the public half.
    mutating func invite(_ invite: Invite, _ out: inout Outbox) {
        var invite = invite
        invite.removals = facts.newestRemovals
        stage([sign(.invite(invite), out.signing)], &out)
    }

    /// Takes an invite back. Whoever joined with it stays.
    mutating func withdraw(_ invite: FactID, _ out: inout Outbox) {
        guard case .invite? = facts.facts[invite]?.body else { return out.answer(.noInvite) }
        // Those who are in by now are admitted before the invite ends.
        let admitted = admissions(of: roster.provisional, out.signing)
        stage(admitted + [sign(.withdrawal(invite), out.signing)], &out)
    }

    var isAdmin: Bool { roster.members[member]?.role == .admin }

    /// A fact of this member, with a fresh stamp.
    mutating func sign(_ body: FactBody, _ signing: any Signing) -> Fact {
        signing.sign(body, lamport: clock.tick())
    }

    /// Cuts the links of whoever is no member any more, and forgets that it was here.
    mutating func cutOutsiders(_ out: inout Outbox) {
        // The other way round: whoever is out itself still hears those who are in.
        for id in linkTable.links.keys.sorted() where !isOutsider {
            guard let link = linkTable.links[id], link.isGreeted, !link.isEnding,
                !roster.includes(link.member)
            else { continue }
            linkTable.expel(id)
            refuse(id, facts.loss(of: link.member) ?? .notAMember, &out)
        }
        for other in detector.forgetOutsiders(roster) {  // order-free: a list
            clockPushes.forget(other)
            quotas.forget(other)
            forks.forget(other)
            monitor.acknowledgements.forget(other)
            if lastAnnounced.note(departureOf: other) { out.add(.notify(.memberGone(other))) }
        }
    }
}

extension FactSet {
    /// What stands of a member's word: the invites by which somebody is a member, with their
    /// redemptions, the admissions, grants and removals that count, and its names.
    func standing(of member: MemberID) -> [FactID] {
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
