internal import Replication

/// Decides which entries may be merged now.
extension LogLayer {
    /// Returns whether an entry may be merged now: its member's quota has room, and the clock has
    /// reached, or can be advanced to, the entry's stamps and term.
    mutating func admits(_ entry: NewsroomEntry) -> Bool {
        guard quotas.spendEntry(of: entry.member, at: moment) else {
            refuse(.entries, of: entry.member)
            quotas.pauseEntries(from: entry.member, at: moment)
            return false
        }
        guard advanceClockToEntry(entry) else {
            quotas.pauseEntries(from: entry.member, at: moment)
            return false
        }
        return true
    }

    private mutating func advanceClockToEntry(_ entry: NewsroomEntry)
        -> Bool
    {
        guard case .claim(let claim) = entry.payload.body else {
            return node.advanceClock(entry.lamport, from: entry.member)
        }
        // A rival's next claim must have a higher term, and a later stamp.
        let term = LamportStamp(clamping: claim.term.number)
        return node.advanceClock(
            max(entry.lamport, claim.id.lamport, term), from: entry.member)
    }

    /// Returns the delta cut off before the first entry that may not be merged now.
    mutating func admitted(_ delta: NewsroomDelta) -> NewsroomDelta {
        let known = delta.entries.prefix {
            replica.knows($0) || admits($0)
        }
        guard known.count < delta.entries.count else { return delta }
        return NewsroomDelta(
            member: delta.member, instance: delta.instance, from: delta.from,
            upTo: min(delta.upTo, known.last?.version ?? delta.from), entries: Array(known))
    }
}
