package import Replication

/// An admin's rank among the admins. Lower is more senior, and no two admins have the same rank.
///
/// Depth in the grant chain decides first, then the lowest stamp of the invite or grant. That stamp
/// is set by the senior admin who signed it, so an admin cannot improve its own rank later. The
/// exception is an unused invite code with a better rank, which any key could redeem.
struct Seniority: Hashable, Comparable {
    /// The distance from the founder, or -1 for an admin appointed by the recovery key.
    let depth: Int
    let stamp: LamportStamp
    let fact: FactID
    /// The admin. Among admins from one invite, the lower key is senior. Redemption stamps are not
    /// used, because a redeemer could sign another redemption with a lower stamp.
    let member: MemberID

    /// Returns the rank of an admin appointed by the recovery key. It is senior to the founder,
    /// whose machine may be lost or stolen. For the same reason, a later appointment is senior to
    /// an earlier one.
    static func recovery(_ grant: Fact, to member: MemberID) -> Seniority {
        Seniority(
            depth: -1, stamp: LamportStamp(clamping: LamportStamp.max.value - grant.lamport.value),
            fact: grant.id, member: member)
    }

    var depthBelow: Int { max(depth, 0) + 1 }

    static func < (left: Seniority, right: Seniority) -> Bool {
        (left.depth, left.stamp, left.fact, left.member)
            < (right.depth, right.stamp, right.fact, right.member)
    }
}

extension FactSet {
    /// The admins, the most senior first.
    package var adminsByRank: [MemberID] {
        roster.orderedIDs.compactMap { roster.members[$0]?.seniority }.sorted().map(\.member)
    }

    /// The appointments that the recovery key has signed.
    package var recoveries: [(fact: Fact, admin: MemberID)] {
        facts.values.filter { $0.author.key == roster.genesis?.recoveryKey }.sorted {
            $0.id < $1.id
        }.compactMap { fact in
            guard case .grant(let grant) = fact.body else { return nil }
            return (fact, grant.member)
        }
    }
}
