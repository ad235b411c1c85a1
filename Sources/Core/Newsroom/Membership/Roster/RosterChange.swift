public import Replication

public enum RosterChange: Hashable, Sendable {
    /// Makes a member an admin.
    case promotion
    /// Removes a member permanently.
    case removal
    /// Removes a member's key permanently, and lets its editor continue under a new key.
    case rekeying
    /// Removes this member itself.
    case departure
    /// Uses the recovery key to make a member an admin, senior to all others.
    case recovery
    /// Changes this member's names.
    case renaming
}

public enum RosterRefusal: Hashable, Sendable {
    case notAdmin
    /// The target is an admin.
    case isAdmin
    /// The target is a seat.
    case isSeat
    /// The target is the requester.
    case oneself
    /// The target is senior to the requester (`Seniority`).
    case isSenior
    case notAMember
}

extension MembershipLayer {
    /// Returns why this member may not apply a change to `other`, or nil if it may.
    public func refusal(of change: RosterChange, of other: MemberID) -> RosterRefusal? {
        if [.promotion, .removal, .rekeying].contains(change) && !isAdmin { return .notAdmin }
        guard let target = roster.members[other] else { return .notAMember }
        if target.host != nil, [.promotion, .recovery, .rekeying].contains(change) {
            return .isSeat
        }
        switch change {
        case .recovery, .renaming: return nil
        case .departure, .promotion: return target.role == .admin ? .isAdmin : nil
        case .removal, .rekeying:
            guard other != member else { return .oneself }
            let removal = DraftSigner(author: member).sign(
                .removal(Removal(member: other, remains: [])), lamport: node.clock.now.advanced())
            return facts.roster(with: [removal]).removed[other] == nil ? .isSenior : nil
        }
    }

}

/// Notifications of roster changes. For the affected member, the fact itself serves as the notice:
/// it is stored on disk and stays unseen until the editor marks it as seen.
extension MembershipLayer {
    /// Emits events for changes to existing members. A joining node emits none, because it is
    /// receiving the current state and not changes.
    package mutating func announceChanges(since before: Roster, _ out: inout Outbox) {
        guard !isJoining else { return }
        for id in before.orderedIDs {
            for fact in facts.changes(of: id, since: before) {
                out.add(.notify(.membership(id, fact)))
            }
            if let was = before.members[id]?.names, let now = roster.members[id]?.names, now != was
            {
                out.add(.notify(.renamed(id, from: was)))
            }
        }
    }

    /// Reports the invites that more newcomers have redeemed than they admit.
    package func announceOverusedInvites(since knew: Roster, _ out: inout Outbox) {
        for (invite, redeemers) in roster.overused.sorted(by: { $0.key < $1.key })
        where knew.overused[invite] != redeemers && (isAdmin || redeemers.contains(member)) {
            out.add(.notify(.inviteOverused(by: redeemers)))
        }
    }
}

extension FactSet {
    /// Returns the facts that removed or promoted a member since `before`.
    fileprivate func changes(of id: MemberID, since before: Roster) -> [Fact] {
        guard let was = before.members[id] else { return [] }
        guard let member = roster.members[id] else {
            return [removal(of: id)].compactMap(\.self)
        }
        let grant = grant(to: id)
        // A new grant to an existing admin matters only if it is the recovery key's, which makes
        // the admin senior to all others.
        let isNews =
            member.promotion != was.promotion
            && (was.role != .admin || grant?.author.key == roster.genesis?.recoveryKey)
        return isNews ? [grant].compactMap(\.self) : []
    }

    /// Returns the removal that excludes a key: its own or its inviter's.
    public func removal(of id: MemberID) -> Fact? {
        roster.includes(id) ? nil : excludingRemoval(id).flatMap { facts[$0] }
    }

    /// Returns the same removal as it was first signed, if a daemon has had to sign it again.
    public func firstRemoval(of id: MemberID) -> Fact? {
        guard let removal = removal(of: id) else { return nil }
        let isRepeatable = { (fact: Fact) in self.roster.everMember(fact.author)?.role == .admin }
        // A repeated removal may list more ended claims than the first.
        func unlisted(_ fact: Fact) -> Removal? {
            guard case .removal(let body) = fact.body else { return nil }
            return Removal(member: body.member, remains: body.remains, reason: body.reason)
        }
        let wanted = unlisted(removal)
        return ordered.first { unlisted($0) == wanted && isRepeatable($0) } ?? removal
    }

    /// Returns the grant that made a member an admin, or nil for the founder or a member invited as
    /// an admin.
    package func grant(to id: MemberID) -> Fact? {
        guard let fact = roster.members[id]?.promotion.flatMap({ facts[$0] }),
            case .grant = fact.body
        else { return nil }
        return fact
    }
}
