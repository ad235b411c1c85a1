internal import Replication

/// A claim that is made while cut off has a mark, by which it yields to a connected holder.
extension LockLayer {
    /// Removes the mark from this member's claims once no rival can be on its way.
    mutating func clearCutOffMarks(_ out: inout Outbox) {
        guard !markedArticles.isEmpty, peers.hasStayedConnected, !peers.isCloned(member) else {
            return
        }
        for article in markedArticles.sorted().prefix(NewsroomLimits.releasesAtOnce) {
            guard let contest = lockTable.contests[article],
                var mine = contest.contenders[member]?.claim
            else { continue }
            // order-free: any of them
            let hasRival = contest.contenders.values.contains {
                $0.claim.member != member && $0.claim.isHeld
                    && peers.detector.isHere($0.claim.member)
            }
            guard !hasRival else { continue }
            mine.wasCutOff = nil
            amend(mine, &out)
        }
    }

    private var markedArticles: Set<ArticleID> { lockTable.cutOff[member] ?? [] }
}
