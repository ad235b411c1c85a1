internal import Replication

/// Lamport's rule on receipt: the clock catches up with every entry before that entry is merged.
/// So a claim that Grace makes after she has received Ada's has the higher stamp.
extension LogLayer {
    /// Advances the clock to an entry's stamps and term. Returns false if they are further ahead
    /// than its author may push the clock at once. A later sync then brings the entry again.
    mutating func advanceClock(to entry: NewsroomEntry) -> Bool {
        var stamp = entry.lamport
        if case .claim(let claim) = entry.payload.body {
            // A rival's next claim must have a higher term, and a later stamp.
            stamp = max(stamp, claim.id.lamport, LamportStamp(clamping: claim.term.number))
        }
        if node.advanceClock(stamp, from: entry.member) { return true }
        quotas.pauseEntries(from: entry.member, at: moment)
        return false
    }
}
