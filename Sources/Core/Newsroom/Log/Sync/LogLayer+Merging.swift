internal import Replication

/// Merges other members' entries into the replica.
extension LogLayer {
    /// Returns the entries that a link has pushed, without those that may have waited out a
    /// partition. A sync brings the newest state of those instead.
    ///
    /// Ada is cut off, and claims an article. Grace claims it too, and a majority acknowledges her.
    /// When the link resumes, TCP first delivers Grace's claim as it was before that. Ada would
    /// take it for a tie that she has won, and claim again.
    package mutating func leavingOutdatedToSync(
        _ entries: [NewsroomEntry], on source: LinkID, _ out: inout Outbox
    ) -> [NewsroomEntry] {
        let current = entries.filter { !mayBeOutdated($0, among: entries) }
        if current.count < entries.count {
            syncTable.oweDigest(on: source)
            requestSync(on: source, &out)
        }
        return current
    }

    private func mayBeOutdated(_ entry: NewsroomEntry, among frame: [NewsroomEntry]) -> Bool {
        guard entry.member != member, roster.includes(entry.member), !replica.knows(entry) else {
            return false
        }
        guard peers.detector.isHere(entry.member) else { return true }
        guard let beacon = peers.detector.currentBeacon(of: entry.member),
            beacon.instance == entry.instance, beacon.version > entry.version
        else { return false }
        // The beacon has overtaken this frame, unless the frame also has what it announces.
        return !frame.contains { $0.member == entry.member && $0.version >= beacon.version }
    }

    /// Advances the Lamport clock to a pushed entry, and merges it into the replica. Returns the
    /// changed keys; nil if the entry is known, or may not be merged now.
    package mutating func merge(_ entry: NewsroomEntry, _ out: inout Outbox) -> Set<EntryKey>? {
        detectEquivocation(by: entry, &out)
        guard !replica.knows(entry), spendQuota(on: entry), advanceClock(to: entry) else {
            return nil
        }
        let changed = merge(from: entry.member, at: entry.instance) { $0.merge(entry) }
        return noting(changed, of: entry.member, &out)
    }

    /// Merges as much of a delta as may be merged now, and appends its new entries to `fresh`.
    package mutating func merge(
        _ delta: NewsroomDelta, on source: LinkID, fresh: inout [NewsroomEntry], _ out: inout Outbox
    ) -> Set<EntryKey> {
        let accepted = delta.entries.prefix {
            replica.knows($0) || spendQuota(on: $0) && advanceClock(to: $0)
        }
        let delta = delta.shortened(to: accepted)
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

    /// Merges entries of a member's instance, and keeps any entries of its previous instance that
    /// they contradict, for ``remind(_:)``.
    private mutating func merge(
        from author: MemberID, at instance: Instance,
        _ merge: (inout NewsroomReplica) -> Set<EntryKey>
    ) -> Set<EntryKey> {
        // Keep only a log that will be replaced entirely. Keeping any other would force a copy.
        let last = replica.namespaces[author]?.current.flatMap {
            $0.instance < instance ? $0 : nil
        }
        let changed = merge(&replica)
        guard let last, let next = replica.namespaces[author]?.current, author != member,
            next.instance > last.instance
        else { return changed }
        pastRuns.compare(last.entries, with: next.entries, of: author)
        return changed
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

extension NewsroomDelta {
    /// Returns the delta as if it ended after its first entries.
    fileprivate func shortened(to first: ArraySlice<NewsroomEntry>) -> Self {
        guard first.count < entries.count else { return self }
        return Self(
            member: member, instance: instance, from: from,
            upTo: min(upTo, first.last?.version ?? from), entries: Array(first))
    }
}
