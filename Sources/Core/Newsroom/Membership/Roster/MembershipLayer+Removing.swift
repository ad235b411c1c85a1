package import Replication

/// For each departing member, the claims that its own have beaten, most important first.
package typealias BeatenClaims = [MemberID: [StampID]]

/// Invites, promotions and removals by admins.
extension MembershipLayer {
    package mutating func grant(_ other: MemberID, _ signing: any FactSigning) -> RosterProposal {
        switch refusal(of: .promotion, of: other) {
        case nil:
            let admission = admissions(of: [other], signing)
            let grant = sign(.grant(Grant(member: other)), signing)
            return .facts(upholdingDecisions(after: admission + [grant], signing))
        case .isAdmin?: return .answer(.adopted)
        default: return .answer(.forbidden)
        }
    }

    /// Takes a fact that was signed outside the core, such as a grant by the recovery key.
    package mutating func adopt(_ fact: Fact, _ signing: any FactSigning) -> RosterProposal {
        guard case .grant = fact.body else { return .facts([fact]) }
        return .facts(upholdingDecisions(after: [fact], signing))
    }

    /// Removes a member, unless it is a senior admin. The members that it admitted stay, and its
    /// decisions about others remain in effect.
    package mutating func remove(
        _ other: MemberID, _ reason: Text?, ending: BeatenClaims = [:], _ signing: any FactSigning
    ) -> RosterProposal {
        guard refusal(of: .removal, of: other) == nil else { return .answer(.forbidden) }
        return .facts(removal(of: other, reason, ending: ending, signing))
    }

    /// Returns the facts that remove a member, and its seats, whose keys it has.
    mutating func removal(
        of other: MemberID, _ reason: Text?, ending: BeatenClaims, _ signing: any FactSigning
    ) -> [Fact] {
        removals(of: roster.keys(departingWith: other), reason, ending: ending, signing)
    }

    /// A provisional member is admitted before its removal, so that its invite's use stays taken.
    mutating func removals(
        of others: [MemberID], _ reason: Text?, ending: BeatenClaims, _ signing: any FactSigning
    ) -> [Fact] {
        let removals = others.map {
            Removal(
                member: $0, remains: facts.retainedFacts(of: $0), reason: reason,
                ended: ending[$0] ?? [])
        }
        let change = admissions(of: others, signing) + removals.map { sign(.removal($0), signing) }
        return change.isEmpty ? [] : upholdingDecisions(after: change, signing)
    }

    /// Removes this member from the newsroom permanently.
    package mutating func leave(ending: BeatenClaims = [:], _ signing: any FactSigning)
        -> RosterProposal
    {
        guard refusal(of: .departure, of: member) == nil else { return .answer(.forbidden) }
        let removal = Removal(
            member: member, remains: facts.retainedFacts(of: member), ended: ending[member] ?? [])
        return .facts([sign(.removal(removal), signing)])
    }

    package mutating func rename(to names: Names, _ signing: any FactSigning) -> RosterProposal {
        guard names != roster.members[member]?.names else { return .answer(.adopted) }
        return .facts([sign(.rename(names), signing)])
    }

    /// Signs an invite. The daemon generates the invite's key; the core knows only the
    /// public half.
    package mutating func invite(_ invite: Invite, _ signing: any FactSigning) -> RosterProposal {
        var invite = invite
        invite.removals = facts.newestRemovals
        return .facts([sign(.invite(invite), signing)])
    }

    /// Withdraws an invite. Members who joined with it stay.
    package mutating func withdraw(_ invite: FactID, _ signing: any FactSigning) -> RosterProposal {
        guard case .invite? = facts.facts[invite]?.body else { return .answer(.noInvite) }
        // Admit the current provisional members before the invite ends.
        let admitted = admissions(of: roster.provisional, signing)
        return .facts(admitted + [sign(.withdrawal(invite), signing)])
    }

    /// Signs a fact as this member, with a new stamp.
    mutating func sign(_ body: FactBody, _ signing: any FactSigning) -> Fact {
        signing.sign(body, lamport: node.clock.tick())
    }
}
