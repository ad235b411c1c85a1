internal import Replication

extension LogLayer {
    /// Counts an entry against its author's quota. Returns false if the quota has no room.
    mutating func spendQuota(on entry: NewsroomEntry) -> Bool {
        if quotas.spendEntry(of: entry.member, at: moment) { return true }
        refuse(.entries, of: entry.member)
        quotas.pauseEntries(from: entry.member, at: moment)
        return false
    }
}
