package import Replication

extension FactSet {
    /// Returns the invite with this key. If an admin signed several, prefers one that has uses
    /// left.
    package func invite(of key: Bytes32) -> Fact? {
        let invites = ordered.filter { fact in
            if case .invite(let invite) = fact.body { invite.inviteKey == key } else { false }
        }
        return invites.first { roster.usesLeft[$0.id] != nil } ?? invites.first
    }

    /// Returns whether an admin withdrew an invite, or its author is no longer an admin.
    package func isWithdrawn(_ invite: Fact) -> Bool {
        guard roster.usesLeft[invite.id] == nil else { return false }
        return roster.members[invite.author]?.role != .admin
            || roster.withdrawn.contains(invite.id)
    }

    /// The newest effective removals, in ascending id order, for listing in a new invite.
    var newestRemovals: [FactID] {
        let removals = Set(roster.removed.values.map(\.removal)).compactMap { facts[$0] }
            .sorted { ($0.lamport, $0.id) > ($1.lamport, $1.id) }
        return removals.prefix(NewsroomLimits.removalsInInvite).map(\.id).sorted()
    }

    /// Returns whether a removal that is listed in the member's invite is missing.
    package func lacksInviteRemovals(of member: MemberID) -> Bool {
        invites(redeemedBy: member).contains { invite in
            guard case .invite(let terms) = invite.body else { return false }
            return terms.removals.contains { facts[$0] == nil }
        }
    }
}
