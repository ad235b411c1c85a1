internal import Replication

/// Merges other members' entries into the replica.
extension LogLayer {
    /// Merges a pushed entry. Returns nil if it is known, or may not be merged now.
    package mutating func merge(_ entry: NewsroomEntry, _ out: inout Outbox) -> Set<EntryKey>? {
        detectEquivocation(by: entry, &out)
        guard !replica.knows(entry), admits(entry) else { return nil }
        let changed = merge(from: entry.member, at: entry.instance) { $0.merge(entry) }
        return noting(changed, of: entry.member, &out)
    }

    /// Merges as much of a delta as may be merged now, and appends its new entries to `fresh`.
    package mutating func merge(
        _ delta: NewsroomDelta, on source: LinkID, fresh: inout [NewsroomEntry], _ out: inout Outbox
    ) -> Set<EntryKey> {
        let delta = admitted(delta)
        for entry in delta.entries {
            detectEquivocation(by: entry, &out)
            if !replica.knows(entry) { fresh.append(entry) }
        }
        let changed = merge(from: delta.member, at: delta.instance) { $0.merge(delta) }
        if let log = replica.namespaces[delta.member]?.newest {
            syncTable.recordDelivery(delta, of: log, on: source)
        }
        return noting(changed, of: delta.member, &out)
    }

    /// Continues or ends the sync over a link, after all deltas of a message have been merged.
    package mutating func completeDeltas(
        on source: LinkID, fresh: [NewsroomEntry], _ out: inout Outbox
    ) {
        if !fresh.allSatisfy(peers.detector.hasOvertakenDatagram) {
            syncTable.resetDigestRateLimit(on: source)
        }
        countUnknown(fresh)
        finishSync(with: source, &out)
    }
}
