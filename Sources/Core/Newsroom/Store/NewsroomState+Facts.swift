internal import Replication

/// Carries a change of the facts through all layers.
extension NewsroomState {
    /// Merges facts and relays the new ones. All new facts are accepted from a member, but from a
    /// stranger only those that prove its membership.
    mutating func adopt(_ new: [Fact], from id: LinkID?, _ out: inout Outbox) {
        let stranger = id.flatMap { peers.linkTable.links[$0]?.member }.flatMap {
            !roster.includes($0) ? $0 : nil
        }
        if let invitation = membership.invitation, let id {
            guard let all = peers.redeem(invitation, with: new, from: id, &out) else { return }
            merge(all, from: nil, stranger: nil, &out)
            return peers.introduceEverywhere(&out)
        }
        if let id, let stranger, peers.holdsBack(new, of: stranger, on: id) { return }
        merge(new, from: id, stranger: stranger, &out)
    }

    /// Merges facts from this member, a peer or a non-member, and applies their consequences.
    ///
    /// - Parameter stranger: the sender, or nil if it is a member or this machine.
    mutating func merge(
        _ new: [Fact], from id: LinkID?, stranger: MemberID?, _ out: inout Outbox
    ) {
        let knew = roster
        let voted = facts.voters.current?.id
        let wasOutsider = membership.isOutsider
        if let added = membership.merge(new, stranger: stranger, &out) {
            log.countUnknown(added)
            locking.mutableClaims.passOverOldRecoveries(isStarting: false, &out)
            peers.followRoster()
            // Send before closing links, so that a removed member learns the reason.
            out.send(.facts(added), to: peers.linkTable.greeted(except: id))
            followRoster(after: knew, wasOutsider: wasOutsider, &out)
            if facts.voters.current?.id != voted {
                membership.resetBallots()
                locking.mutableClaims.applyNewVoters(&out)
            }
        }
        // A node that has not been admitted itself does not refuse others.
        if let id, let stranger, !roster.includes(stranger),
            peers.linkTable.links[id]?.hello != nil,
            !membership.isJoining
        {
            peers.refuseStranger(id, new, &out)
        }
    }

    private mutating func followRoster(
        after knew: Roster, wasOutsider: Bool, _ out: inout Outbox
    ) {
        if roster.members != knew.members || roster.removed != knew.removed {
            membership.announceChanges(since: knew, &out)
        }
        if roster.orderedIDs != knew.orderedIDs || roster.removed != knew.removed {
            rosterChanged(wasOutsider: wasOutsider, &out)
        } else if roster.ended != knew.ended {
            locking.mutableClaims.followRoster(&out)
        }
        membership.announceOverusedInvites(since: knew, &out)
        peers.installRotatedKey(&out)
        for link in peers.linkTable.links.keys.sorted() { completeGreeting(of: link, &out) }
        peers.sendKey(to: peers.linkTable.greeted(), &out)
    }

    private mutating func rosterChanged(wasOutsider: Bool, _ out: inout Outbox) {
        if membership.isOutsider { locking.dropAsOutsider(wasOutsider: wasOutsider, &out) }
        // Discard all entries of removed members before any lock is settled.
        for other in peers.disconnectNonMembers(&out) {
            log.forgetQuotas(of: other)
            locking.forget(member: other, &out)
        }
        log.forgetDormantClaimsOfNonMembers()
        out.touchedMembers.formUnion(roster.orderedIDs)
        for other in log.replica.namespaces.keys.sorted()
        where !roster.includes(other) {
            // This node may only lack the facts that admit it. It would then resume its run with a
            // gap in its log, which nobody can fill.
            guard other != member || membership.isOutsider else { continue }
            locking.index(log.forgetEntries(of: other, &out), of: other, &out)
        }
        locking.mutableClaims.followRoster(&out)
        // A new member's entries may have been dropped before its admission was known.
        log.syncAgain(&out)
        // A removed member writes nothing more, unless its removal is invalidated.
        if membership.isOutsider {
            locking.mutableClaims.forgetReleases()
        } else if wasOutsider {
            locking.beginInstance(keeping: [], &out)
            peers.dialDue(&out)
        }
    }

    // MARK: This member's facts

    mutating func propose(_ proposal: RosterProposal, _ out: inout Outbox) {
        switch proposal {
        case .facts(let new): stage(new, &out)
        case .answer(let reply): out.answer(reply)
        }
    }

    mutating func stage(_ new: [Fact], _ out: inout Outbox) {
        guard !new.isEmpty,
            let immediate = membership.stage(
                new, inWrite: log.gate.issued + 1, &out)
        else { return }
        adopt(immediate, from: nil, &out)
        out.answer(.adopted, barrier: .onAllWrites)
    }

    mutating func rekey(_ other: MemberID, _ terms: Invite, _ reason: Text?, _ out: inout Outbox) {
        let reserved = contests.keys.sorted().filter {
            heldClaim(of: $0).map { $0.member == other && $0.isReserved } ?? false
        }
        let devices = roster.orderedIDs.filter {
            $0 != other && locking.claims.isSameEditor($0, other)
        }
        let ending = locking.claims.beaten(by: roster.keys(departingWith: other))
        let proposal = membership.rekey(
            other, terms, reason, articles: reserved, devices: devices, ending: ending, out.signing)
        propose(proposal, &out)
    }

    /// Whether a newcomer would accept this admin's invite. A long chain of appointments does not
    /// fit into a credential.
    var canProveAdminRole: Bool {
        let shown = Dictionary(facts.credential(of: member).map { ($0.id, $0) }) { first, _ in first
        }
        return Roster(newsroom: membership.newsroom, facts: shown).members[member]?.role == .admin
    }

    /// Runs after every action, so if two keys redeem one use, the first to be known is admitted.
    mutating func admitNewcomers(_ out: inout Outbox) {
        guard !roster.provisional.isEmpty, !peers.duplicateWatch.isSilent, !log.isDiskRefusing
        else {
            return
        }
        stage(membership.dueAdmissions(here: peers.membersHere, out.signing), &out)
    }

    mutating func removeStrandedSeats(_ out: inout Outbox) {
        guard !roster.seats.isEmpty, !peers.duplicateWatch.isSilent, !log.isDiskRefusing else {
            return
        }
        let ending = locking.claims.beaten(by: roster.strandedSeats)
        stage(membership.dueSeatRemovals(ending: ending, out.signing), &out)
    }

    // MARK: Voting

    /// If this member's key runs on two machines, it abstains until the other machine is gone.
    private var mayVote: Bool { membership.isVoter && !peers.isDuplicated(member) }

    mutating func beginBallotIfDue(_ out: inout Outbox) {
        guard locking.claims.log.peers.membership.needsBallot, mayVote else {
            return membership.resetBallots()
        }
        guard let ballot = membership.dueBallot(here: peers.membersHere) else { return }
        adopt(
            membership.cast(.seal(ballot), open: locking.claims.openClaims, out.signing), from: nil,
            &out)
    }

    /// Sends all reconfiguration messages that are due. Each may make another one due.
    mutating func vote(_ out: inout Outbox) {
        while !facts.voters.isSettled, mayVote, let vote = membership.dueVote {
            let before = facts.digest
            adopt(
                membership.cast(vote, open: locking.claims.openClaims, out.signing), from: nil, &out
            )
            guard facts.digest != before else { return }
        }
    }
}
