public import Replication

/// The away note that counts for an editor.
public struct CurrentAway: Hashable, Sendable {
    public let note: Text
    /// When the editor wrote it, by the clock of that machine.
    public let since: WallTime
    /// The machine on which the editor wrote it.
    public let machine: MemberID
}

/// Away notes. Among an editor's linked machines, the newest note or clearing counts.
extension LockLayer {
    /// Returns the away note of a member's editor.
    public func away(of other: MemberID) -> CurrentAway? {
        guard let (away, machine) = newestAway(of: other), let note = away.note else { return nil }
        return CurrentAway(note: note, since: away.since, machine: machine)
    }

    /// The times are not corrected for the clocks' differences, because the note decides the order
    /// of a queue, on which all machines must agree.
    private func newestAway(of other: MemberID) -> (away: Away, machine: MemberID)? {
        claims.machines(ofEditorAt: other).compactMap { machine in
            log.replica.status(of: machine).away.map { (away: $0, machine: machine) }
        }
        .max { ($0.away.since, $0.machine) < ($1.away.since, $1.machine) }
    }

    /// Sets or clears the user's away note. The change is dated after every known one, so that it
    /// also counts if a linked machine's clock is ahead.
    package mutating func setAway(_ note: Text?, _ out: inout Outbox) {
        let newest = newestAway(of: member)?.away.since.deadline(after: .milliseconds(1))
        store(Away(note: note, since: max(now.wall, newest ?? now.wall)), &out)
        publishStatus(&out)
    }

    /// Deletes this machine's note once a linked machine has replaced or cleared it. Otherwise the
    /// note would return when the machines are no longer linked.
    package mutating func dropReplacedAway(_ out: inout Outbox) {
        guard let own = ownAway, own.note != nil, membership.isActive,
            let newest = newestAway(of: member), newest.machine != member
        else { return }
        store(nil, &out)
        publishStatus(&out)
    }

    private mutating func store(_ away: Away?, _ out: inout Outbox) {
        ownAway = away
        out.write([.away(away)])
    }
}
