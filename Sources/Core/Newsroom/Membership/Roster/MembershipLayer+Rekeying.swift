public import Replication

extension MembershipLayer {
    /// Removes a member's key and invites its editor to rejoin with a new key.
    package mutating func rekey(
        _ other: MemberID, _ terms: Invite, _ reason: Text?, articles: [ArticleID],
        devices: [MemberID], ending: BeatenClaims = [:], _ signing: any FactSigning
    ) -> RosterProposal {
        guard refusal(of: .rekeying, of: other) == nil, let role = roster.members[other]?.role
        else { return .answer(.forbidden) }
        let removal = removal(of: other, reason, ending: ending, signing)
        var known = facts
        _ = known.merge(removal, hash: signing.hash)
        let invite = Invite(
            inviteKey: terms.inviteKey, role: role, expires: terms.expires, uses: 1,
            removals: known.newestRemovals, signature: terms.signature,
            succession: Succession(of: other, articles: articles, devices: devices))
        // Staged together, so that no peer receives the removal without the invite.
        return .facts(removal + [sign(.invite(invite), signing)])
    }
}

extension FactSet {
    /// Returns the succession in a member's invite, if the member joined to replace another.
    package func succession(of member: MemberID) -> Succession? {
        guard case .invite(let invite)? = invite(of: member)?.body else { return nil }
        return invite.succession
    }

    /// Returns the member that replaced `former`, according to the admin who removed `former`.
    package func successor(of former: MemberID) -> MemberID? {
        guard let removal = roster.removed[former].flatMap({ facts[$0.removal] }) else {
            return nil
        }
        return roster.orderedIDs.first {
            succession(of: $0)?.member == former && invite(of: $0)?.author == removal.author
        }
    }

    /// Returns whether the author of a removal invited the member's editor to rejoin with a new
    /// key.
    public func isSucceeded(_ member: MemberID, by removal: Fact) -> Bool {
        succession(after: removal, of: member) != nil
    }

    /// Returns the invite with which the author of a removal lets the member's editor rejoin with a
    /// new key.
    func succession(after removal: Fact, of member: MemberID) -> Fact? {
        ordered.first { fact in
            guard case .invite(let invite) = fact.body else { return false }
            return fact.author == removal.author && invite.succession?.member == member
        }
    }
}
