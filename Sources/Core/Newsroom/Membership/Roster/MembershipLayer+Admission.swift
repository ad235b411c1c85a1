package import Replication

/// Admission of newcomers.
extension MembershipLayer {
    /// Signs the admissions for which this admin is responsible: it is the inviter or, while the
    /// inviter is away, the first admin that is present.
    package mutating func dueAdmissions(here: Set<MemberID>, _ signing: any FactSigning) -> [Fact] {
        guard isAdmin, isActive, staged == nil else { return [] }
        let newcomers = roster.provisional.filter { isForThisMember(toAdmit: $0, here: here) }
        return admissions(of: newcomers, signing)
    }

    /// Signs admissions for the newcomers that are provisional. An admission may take an invite's
    /// last use, which excludes later newcomers in the list.
    mutating func admissions(of newcomers: [MemberID], _ signing: any FactSigning) -> [Fact] {
        var known = facts
        return newcomers.compactMap { newcomer in
            guard let member = known.roster.members[newcomer], member.isProvisional,
                let redemption = member.redemption
            else { return nil }
            let admission = sign(.admission(Admission(of: redemption)), signing)
            return known.merge([admission], hash: signing.hash).first
        }
    }

    private func isForThisMember(toAdmit newcomer: MemberID, here: Set<MemberID>) -> Bool {
        guard let inviter = facts.invite(of: newcomer)?.author, inviter != member else {
            return true
        }
        func isHere(_ other: MemberID) -> Bool {
            roster.members[other]?.role == .admin && here.contains(other)
        }
        return !isHere(inviter) && !roster.orderedIDs.contains { $0 < member && isHere($0) }
    }

    /// Returns whether a stranger presents an expired invite and has no admission. Once a joiner
    /// has been admitted elsewhere, its facts are accepted, so that all nodes agree regardless of
    /// their clocks.
    package func isExpired(_ new: [Fact], _ stranger: MemberID) -> Bool {
        guard !isJoining else { return false }
        let isExpired = facts.invites(redeemedIn: new, by: stranger).contains { fact in
            if case .invite(let invite) = fact.body { invite.expires < now.wall } else { false }
        }
        return isExpired && !facts.isAdmitted(stranger, by: new)
    }

    /// Signs admissions for the members that this admin invited under format 1. They are members
    /// even without one. However, format 1 ranked redemptions by their own stamps, so an old code
    /// could displace a member. An admission prevents that.
    package mutating func format1Admissions(_ signing: any FactSigning) -> [Fact] {
        guard isAdmin else { return [] }
        let redemptions = roster.orderedIDs.compactMap { id -> FactID? in
            guard let guest = roster.members[id], guest.isFromFormat1, guest.admission == nil,
                facts.invite(of: id)?.author == member
            else { return nil }
            return guest.redemption
        }
        return redemptions.map { sign(.admission(Admission(of: $0)), signing) }
    }
}

extension FactSet {
    /// Returns the invites whose keys countersigned a stranger's redemptions.
    package func invites(redeemedIn new: [Fact], by stranger: MemberID?) -> [Fact] {
        new.compactMap { fact in
            guard case .member(let redemption) = fact.body, fact.author == stranger,
                let known = facts[redemption.invite]
                    ?? new.first(where: { $0.id == redemption.invite }),
                case .invite(let invite) = known.body, invite.inviteKey == redemption.inviteKey
            else { return nil }
            return known
        }
    }
}
