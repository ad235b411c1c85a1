public import Replication

/// The members that signed two different entries with the same version. This happens if a machine
/// is copied while it runs, or is dishonest.
///
/// Nodes may have merged either entry. If the entries have the same key, all nodes pick the same
/// winner (`Entry`); otherwise both apply. A peer with the same progress but different content is
/// sent all of the member's entries (`Progress.content`). Honest nodes therefore converge, and
/// report the member.
struct Equivocations: Hashable, Sendable {
    private var seen: [MemberID: Moment] = [:]

    /// Records an equivocation. Returns true if the member was not already being reported.
    mutating func record(_ member: MemberID, at now: Moment) -> Bool {
        let isNews = !isReported(member, at: now)
        seen[member] = now
        return isNews
    }

    func isReported(_ member: MemberID, at now: Moment) -> Bool {
        seen[member].map { now - $0 < NewsroomLimits.excessShown } ?? false
    }

    mutating func forget(_ member: MemberID) { seen[member] = nil }
}

extension LogLayer {
    /// The members that signed two entries with the same version within the last day, sorted.
    public var equivocatingMembers: [MemberID] {
        roster.orderedIDs.filter { equivocations.isReported($0, at: moment) }
    }

    /// Checks whether an entry that is about to be merged contradicts a stored one, and reports it.
    mutating func detectEquivocation(by entry: NewsroomEntry, _ out: inout Outbox) {
        guard replica.contradicts(entry), equivocations.record(entry.member, at: moment) else {
            return
        }
        out.add(.notify(.forked(entry.member)))
    }
}
