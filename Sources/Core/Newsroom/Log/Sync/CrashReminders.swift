internal import Replication

/// Crash recovery. Claims and releases are answered and broadcast before they are durable. If a
/// member restarts without them, the peers that received them send it reminders.
extension LogLayer {
    /// Merges entries of a member's instance, and keeps any entries of its previous instance that
    /// they contradict.
    mutating func merge(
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

    /// Sends each member the entries that it lost, as soon as there is a direct link to it.
    package mutating func remind(_ out: inout Outbox) {
        for author in pastRuns.membersToRemind {
            guard let link = peers.linkTable.direct(to: author) else { continue }
            out.send(.entries(pastRuns.takeReminder(for: author)), to: [link])
        }
    }

    /// Ignores further reminders of a claim. Returns false if they were ignored already.
    @discardableResult
    package mutating func ignoreReminders(of claim: StampID) -> Bool { pastRuns.recall(claim) }

    /// Ignores reminders of all claims that this member has made so far.
    package mutating func dropPastClaims() { pastRuns.drop(through: node.clock.now) }
}
