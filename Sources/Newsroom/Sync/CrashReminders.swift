internal import Replication

/// Crash recovery. Claims and releases are answered and broadcast before they are durable. If a
/// member restarts without them, the peers that received them send it reminders.
extension NewsroomState {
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
    mutating func remind(_ out: inout Outbox) {
        for author in pastRuns.membersToRemind {
            guard let link = linkTable.direct(to: author) else { continue }
            out.send(.entries(pastRuns.takeReminder(for: author)), to: [link])
        }
    }

    /// Applies a reminder of a claim or release from an earlier run of this member, as far as
    /// possible. It is ignored while two machines use the key, because either could have written
    /// it.
    mutating func recall(_ entry: NewsroomEntry, _ out: inout Outbox) {
        guard entry.instance < instance, membershipState.isActive, !isCloned(member),
            case .claim(let stored) = entry.payload.body, pastRuns.recall(stored.id)
        else { return }
        let mine = lockTable.claim(of: stored.article, by: member)
        if let mine, mine.isHeld, mine.id <= stored.id {
            guard stored.isHeld else {
                mark(.releaseRecalled)
                return lose(mine, to: nil, .undone, &out)
            }
            // The same tenure under a later token, which peers have already seen.
            if mine.id < stored.id { claimAgain(mine, naming: [mine.id, stored.id], &out) }
        } else if stored.isHeld, mine.map({ $0.id < stored.id }) ?? true,
            stored.since >= pastRuns.lastAlive, stored.id.lamport > lockTable.forgotten,
            // Otherwise the clock was set far back, and `lastAlive` says nothing.
            stored.since.isWithin(NewsroomLimits.horizon, after: now.wall)
        {
            mark(.claimRecalled)
            noteLoss(of: stored, to: lockTable.lock(of: stored.article), .unwritten, &out)
        }
    }
}
