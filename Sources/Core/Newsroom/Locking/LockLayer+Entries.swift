package import Replication

/// Writes, reads and collects the entries of this layer, together with the claims.
extension LockLayer {
    /// Signs, stores and indexes one of this member's entries. The caller sends it.
    mutating func write(
        _ body: EntryBody, _ key: EntryKey, stamp: LamportStamp? = nil, _ out: inout Outbox
    ) -> NewsroomEntry {
        let (entry, changed) = log.write(body, key, stamp: stamp, &out)
        index(changed, of: member, &out)
        return entry
    }

    /// Updates the statuses, wait lines and locks from a member's changed keys.
    package mutating func index(_ changed: Set<EntryKey>, of member: MemberID, _ out: inout Outbox)
    {
        if changed.contains(.status) { indexStatus(of: member, &out) }
        for case .wish(let article) in changed {
            var waitRequest: WaitEntry?
            if case .wish(let held) = log.replica.entry(member, .wish(article))?.payload.body {
                waitRequest = held
            }
            waitQueue.setEntry(waitRequest, of: member, for: article)
            out.touched.insert(article)
        }
        mutableClaims.index(changed, of: member, &out)
    }

    /// Starts a new instance above every known stamp, and writes its first batch.
    package mutating func beginInstance(keeping kept: [Claim], _ out: inout Outbox) {
        log.renewInstance()
        guard !membership.isOutsider else { return }
        var batch = mutableClaims.rewrite(kept, &out)
        batch += rewriteDevices(&out) + rewriteStatus(&out)
        batch += rewriteLines(&out)
        let presence = Presence(
            base: log.version.next, forgotten: claims.promises.forgotten, software: node.software)
        batch.append(write(.presence(presence), .presence, &out))
        log.publish(batch, &out)
        // Written above the base version, so that no lock waits for these actions to arrive.
        log.rewriteActions(&out)
    }

    /// Deletes released claims and obsolete wait requests.
    package mutating func collectTombstones(_ out: inout Outbox) {
        guard let step = mutableClaims.collectReleases(beside: waitQueue, &out) else { return }
        let rest = step.floor.map { raiseFloor(to: $0, &out) } ?? []
        log.publish(step.entries + rest, recording: step.records, isUrgent: false, &out)
    }

    private mutating func raiseFloor(to floor: Version, _ out: inout Outbox) -> [NewsroomEntry] {
        var batch = rewriteDevices(&out) + rewriteStatus(&out)
        batch += rewriteLines(&out)
        log.rewriteActions(&out)
        let presence = Presence(
            base: log.version.next, floor: floor, forgotten: claims.promises.forgotten,
            software: node.software)
        return batch + [write(.presence(presence), .presence, &out)]
    }
}

extension WaitQueue: OtherEntries {
    package func refers(to article: ArticleID) -> Bool {
        lines[article] != nil || vacancies[article] != nil
    }
}
