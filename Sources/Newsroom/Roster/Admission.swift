internal import Replication

/// Who is let in, and who countersigns it.
extension NewsroomState {
    /// Admits newcomers, if this member is the admin to do it: the inviter, or while that one is
    /// away the first of the admins who are here. It is asked after every action, so of two that
    /// redeemed one use the first that was heard of is admitted.
    mutating func admitNewcomers(_ out: inout Outbox) {
        guard !roster.provisional.isEmpty, isAdmin, standing.isActive, !cloneWatch.isYielding,
            staged == nil, !isDiskRefusing
        else { return }
        let signed = admissions(of: roster.provisional.filter(isForThisMember), out.signing)
        if !signed.isEmpty { stage(signed, &out) }
    }

    /// Signs the admissions of those newcomers who are provisional. Each admission may take the
    /// last use of an invite from the newcomers after it.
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

    /// Takes in facts: from a member, all that are new; from a stranger only those that make it a
    /// member. Passes on what was new.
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

    /// An expired invite admits nobody who comes in person; once another member has admitted the
    /// joiner, its facts stand, so that all agree whatever their clocks say.
    private func isExpired(_ new: [Fact], _ stranger: MemberID) -> Bool {
        guard standing != .joining else { return false }
        let isExpired = invites(redeemedIn: new, by: stranger).contains { fact in
            if case .invite(let invite) = fact.body { invite.expires < now.wall } else { false }
        }
        return isExpired && !facts.isAdmitted(stranger, by: new)
    }

    /// The invites whose keys countersigned a stranger's redemptions.
    private func invites(redeemedIn new: [Fact], by stranger: MemberID?) -> [Fact] {
        new.compactMap { fact in
            guard case .member(let redemption) = fact.body, fact.author == stranger,
                let known = facts.facts[redemption.invite]
                    ?? new.first(where: { $0.id == redemption.invite }),
                case .invite(let invite) = known.body, invite.inviteKey == redemption.inviteKey
            else { return nil }
            return known
        }
    }

    /// Refuses a stranger. Whoever brings an invite of this newsroom learns why it lets nobody in.
    mutating func refuseStranger(_ id: LinkID, _ new: [Fact], _ out: inout Outbox) {
        drop(.refusedLink)
        let stranger = linkTable.links[id]?.member
        if let stranger, roster.removed[stranger] != nil { return refuse(id, .removed, &out) }
        let brought = invites(redeemedIn: new, by: stranger)
        guard let invite = brought.first(where: { facts.facts[$0.id] != nil }) else {
            // What it has said before is left out as it is read again.
            let loss = stranger.flatMap { facts.loss(of: $0) }
            return refuse(id, loss ?? (brought.isEmpty ? .notAMember : .inviteUsed), &out)
        }
        introduce(on: id, &out)
        // The invite counts no more if its author was removed.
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
