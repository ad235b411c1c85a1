internal import Replication

/// Admission of newcomers.
extension NewsroomState {
    /// Admits provisional members if this admin is responsible: it is the inviter or, while the
    /// inviter is away, the first admin that is present. This runs after every action, so if two
    /// keys redeem one use, the first to become known is admitted.
    mutating func admitNewcomers(_ out: inout Outbox) {
        guard !roster.provisional.isEmpty, isAdmin, membershipState.isActive,
            !cloneWatch.isYielding,
            staged == nil, !isDiskRefusing
        else { return }
        let signed = admissions(of: roster.provisional.filter(isForThisMember), out.signing)
        if !signed.isEmpty { stage(signed, &out) }
    }

    /// Signs admissions for the newcomers that are provisional. An admission may take an invite's
    /// last use, which excludes later newcomers in the list.
    mutating func admissions(of newcomers: [MemberID], _ signing: any Signing) -> [Fact] {
        var known = facts
        return newcomers.compactMap { newcomer in
            guard let member = known.roster.members[newcomer], member.isProvisional,
                let redemption = member.redemption
            else { return nil }
            let admission = sign(.admission(Admission(of: redemption)), signing)
            return known.merge([admission], hash: signing.hash).first
        }
    }

    private func isForThisMember(toAdmit newcomer: MemberID) -> Bool {
        guard let inviter = facts.invite(of: newcomer)?.author, inviter != member else {
            return true
        }
        func isHere(_ other: MemberID) -> Bool {
            roster.members[other]?.role == .admin && detector.peers[other]?.status == .here
        }
        return !isHere(inviter) && !roster.orderedIDs.contains { $0 < member && isHere($0) }
    }

    /// Merges facts and relays the new ones. All new facts are accepted from a member, but from a
    /// stranger only those that prove its membership.
    mutating func adopt(_ new: [Fact], from id: LinkID?, _ out: inout Outbox) {
        let stranger = id.flatMap { linkTable.links[$0]?.member }.flatMap {
            !roster.includes($0) ? $0 : nil
        }
        if let invitation, let id { return redeem(invitation, with: new, from: id, &out) }
        if let id, let stranger, isExpired(new, stranger) {
            linkTable.keepExpired(new, on: id)
            return
        }
        merge(new, from: id, stranger: stranger, &out)
    }

    /// Returns whether a stranger presents an expired invite and has no admission. Once a joiner
    /// has been admitted elsewhere, its facts are accepted, so that all nodes agree regardless of
    /// their clocks.
    private func isExpired(_ new: [Fact], _ stranger: MemberID) -> Bool {
        guard membershipState != .joining else { return false }
        let isExpired = facts.invites(redeemedIn: new, by: stranger).contains { fact in
            if case .invite(let invite) = fact.body { invite.expires < now.wall } else { false }
        }
        return isExpired && !facts.isAdmitted(stranger, by: new)
    }

    /// Refuses a stranger. If it presented an invite of this newsroom, sends the reason why the
    /// invite does not admit it.
    mutating func refuseStranger(_ id: LinkID, _ new: [Fact], _ out: inout Outbox) {
        drop(.refusedLink)
        let stranger = linkTable.links[id]?.member
        if let stranger, roster.removed[stranger] != nil { return refuse(id, .removed, &out) }
        let brought = facts.invites(redeemedIn: new, by: stranger)
        guard let invite = brought.first(where: { facts.facts[$0.id] != nil }) else {
            // Facts that the stranger sent earlier are filtered out when they are decoded again.
            let loss = stranger.flatMap { facts.exclusionReason(of: $0) }
            return refuse(id, loss ?? (brought.isEmpty ? .notAMember : .inviteUsed), &out)
        }
        introduce(on: id, &out)
        // An invite is void once its author has been removed.
        if let removal = roster.removed[invite.author].flatMap({ facts.facts[$0.removal] }) {
            out.send(.facts(facts.credential(of: removal.author) + [removal]), to: [id])
            return refuse(id, .removed, &out)
        }
        out.send(.facts(facts.outcome(of: invite.id)), to: [id])
        refuse(id, facts.isWithdrawn(invite) ? .inviteWithdrawn : .inviteUsed, &out)
    }

    mutating func refused(_ refusal: Refusal, on id: LinkID, _ out: inout Outbox) {
        linkTable.end(id, because: refusal, roster, at: now)
        detector.followLinks()
        out.add(.close(id))
    }
}

extension FactSet {
    /// Returns the invites whose keys countersigned a stranger's redemptions.
    fileprivate func invites(redeemedIn new: [Fact], by stranger: MemberID?) -> [Fact] {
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
