internal import Replication

/// Invites, promotions and removals by admins, and the consequences of a removal.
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

    /// Removes a member, unless it is a senior admin. The members that it admitted stay, and its
    /// decisions about others remain in effect.
    mutating func remove(_ other: MemberID, _ reason: Text?, _ out: inout Outbox) {
        guard refusal(of: .removal, of: other) == nil else { return out.answer(.forbidden) }
        stage(removal(of: other, reason, out.signing), &out)
    }

    /// Returns the facts that remove a member. A provisional member is admitted first, so that its
    /// invite's use stays taken.
    mutating func removal(of other: MemberID, _ reason: Text?, _ signing: any Signing) -> [Fact] {
        let removal = Removal(
            member: other, remains: facts.retainedFacts(of: other), reason: reason)
        return admissions(of: [other], signing) + [sign(.removal(removal), signing)]
    }

    /// Removes this member from the newsroom permanently.
    mutating func leave(_ out: inout Outbox) {
        guard refusal(of: .departure, of: member) == nil else { return out.answer(.forbidden) }
        let removal = Removal(member: member, remains: facts.retainedFacts(of: member))
        stage([sign(.removal(removal), out.signing)], &out)
    }

    mutating func rename(to names: Names, _ out: inout Outbox) {
        guard names != roster.members[member]?.names else { return out.answer(.adopted) }
        stage([sign(.rename(names), out.signing)], &out)
    }

    /// Signs and stages an invite. The daemon generates the invite's key; the core knows only the
    /// public half.
    mutating func invite(_ invite: Invite, _ out: inout Outbox) {
        var invite = invite
        invite.removals = facts.newestRemovals
        stage([sign(.invite(invite), out.signing)], &out)
    }

    /// Withdraws an invite. Members who joined with it stay.
    mutating func withdraw(_ invite: FactID, _ out: inout Outbox) {
        guard case .invite? = facts.facts[invite]?.body else { return out.answer(.noInvite) }
        // Admit the current provisional members before the invite ends.
        let admitted = admissions(of: roster.provisional, out.signing)
        stage(admitted + [sign(.withdrawal(invite), out.signing)], &out)
    }

    var isAdmin: Bool { roster.members[member]?.role == .admin }

    /// Signs a fact as this member, with a new stamp.
    mutating func sign(_ body: FactBody, _ signing: any Signing) -> Fact {
        signing.sign(body, lamport: clock.tick())
    }

    /// Closes the links to keys that are no longer members, and discards their local state.
    mutating func disconnectNonMembers(_ out: inout Outbox) {
        // A node that is itself excluded keeps its links to the members.
        for id in linkTable.links.keys.sorted() where !isOutsider {
            guard let link = linkTable.links[id], link.isGreeted, !link.isEnding,
                !roster.includes(link.member)
            else { continue }
            linkTable.expel(id)
            refuse(id, facts.exclusionReason(of: link.member) ?? .notAMember, &out)
        }
        for other in detector.forgetOutsiders(roster) {  // order-free: a list
            clockPushes.forget(other)
            quotas.forget(other)
            pathTable.forget(other)
            downProbes.forget(other)
            equivocations.forget(other)
            monitor.acknowledgements.forget(other)
            if lastAnnounced.note(departureOf: other) { out.add(.notify(.memberGone(other))) }
        }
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
