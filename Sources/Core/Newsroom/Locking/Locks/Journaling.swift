internal import Replication

extension LockLayer {
    /// Journals an entry if it changes what is known about its claim. A claim that is merely
    /// rewritten, after a restart or above collected tombstones, is not a change.
    func journal(
        _ entry: NewsroomEntry, from before: Contender?, to after: Contender, _ out: inout Outbox
    ) {
        let isKnown =
            before.map {
                $0.claim.id == after.claim.id && $0.claim.status == after.claim.status
                    && $0.isEstablished == after.isEstablished
            } ?? false
        guard !isKnown else { return }
        let change = JournalEntry(entry, isCertified: after.isEstablished, learned: now.wall)
        if let change { out.journal.append(change) }
    }

    /// Returns whether a claim without an end in the journal may still be held, as far as this node
    /// knows. No end is recorded when the claimant is removed, or when an older daemon drops a
    /// claim after the horizon.
    public func mayStillBeHeld(_ claim: Claim) -> Bool {
        guard roster.members[claim.member] != nil else { return false }
        guard log.replica.namespaces[claim.member]?.current != nil else { return true }
        return lockTable.claim(of: claim.article, by: claim.member)?.id == claim.id
    }
}
