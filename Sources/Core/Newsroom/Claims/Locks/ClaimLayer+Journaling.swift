internal import Replication

extension ClaimLayer {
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

    /// Returns how a claim without a release in the journal has ended. Returns nil if it is the
    /// lock, or if this node cannot tell yet and has not recorded an end before.
    public func drop(
        of claim: StampID, on article: ArticleID, isRecorded: Bool = false
    ) -> PastTenure.Drop? {
        guard roster.includes(claim.member) else {
            let removal = roster.removed[claim.member].flatMap { facts.facts[$0.removal] }
            return PastTenure.Drop(.departed, at: now.wall, removal: removal?.lamport)
        }
        guard lockTable.lock(of: article)?.id != claim else { return nil }
        // After a crash, a peer's stored entries may lack a claim that the journal has.
        var canTell = !log.isLastKnown(claim.member)
        if log.replica.namespaces[claim.member]?.current == nil {
            let heard = peers[claim.member]?.heardWall
            if let expiry = heard?.deadline(after: NewsroomLimits.horizon), expiry < now.wall {
                return PastTenure.Drop(.expired, at: expiry)
            }
            canTell = peers.detector.hasSynced
        }
        return canTell || isRecorded ? PastTenure.Drop(.unknown, at: now.wall) : nil
    }
}
