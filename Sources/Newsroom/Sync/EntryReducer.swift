internal import Replication

/// Merges the entries that peers send, and settles the locks that they change.
extension NewsroomState {
    /// Merges entries that a peer pushed. All are merged before any lock is settled, so that lock
    /// announcements are based on complete information.
    mutating func receive(_ entries: [NewsroomEntry], on source: LinkID?, _ out: inout Outbox) {
        var fresh: [NewsroomEntry] = []
        for entry in entries {
            if entry.member == member {
                // Peers send reminders over links. A datagram could be a replay of any age.
                if source != nil { recall(entry, &out) }
                noteDuplicate(entry.instance, &out)
                continue
            }
            guard roster.includes(entry.member) else {
                drop(.notAMember)
                continue
            }
            detectEquivocation(by: entry, &out)
            guard !replica.knows(entry), admits(entry, under: out.common) else { continue }
            let changed = merge(from: entry.member, at: entry.instance) { $0.merge(entry) }
            index(changed, of: entry.member, &out)
            // An entry that was not stored is not relayed, or it would keep returning as new.
            guard replica.knows(entry) else {
                refuse(.claims, of: entry.member)
                continue
            }
            fresh.append(entry)
        }
        countUnknown(fresh)
        settle(out.touched, &out)
        push(fresh, except: source, &out)
        probeGoneAuthors(fresh, on: source, &out)
    }

    mutating func receive(_ deltas: [NewsroomDelta], on source: LinkID, _ out: inout Outbox) {
        var fresh: [NewsroomEntry] = []
        for delta in deltas {
            guard delta.member != member else {
                // Only an entry signed by this member's key proves that another instance exists.
                if let entry = delta.entries.first { noteDuplicate(entry.instance, &out) }
                continue
            }
            guard roster.includes(delta.member) else {
                drop(.notAMember)
                continue
            }
            let delta = admitted(delta, under: out.common)
            for entry in delta.entries {
                detectEquivocation(by: entry, &out)
                if !replica.knows(entry) { fresh.append(entry) }
            }
            let changed = merge(from: delta.member, at: delta.instance) { $0.merge(delta) }
            index(changed, of: delta.member, &out)
            if let log = replica.namespaces[delta.member]?.newest {
                linkTable.note(delta, of: log, on: source)
            }
        }
        if !fresh.allSatisfy(detector.hasOvertakenDatagram) {
            linkTable.resetDigestRateLimit(on: source)
        }
        countUnknown(fresh)
        noteSynced(with: source, &out)
        settle(out.touched, &out)
        // Application actions that arrive in a delta can fill whole windows, so they are not
        // relayed.
        let pushed = fresh.filter { if case .action = $0.key { false } else { true } }
        push(pushed, except: source, &out)
        probeGoneAuthors(fresh, on: source, &out)
    }
}
