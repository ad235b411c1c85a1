internal import BylineClient
internal import Newsroom
internal import Replication

extension Views {
    /// Warns that colleagues hold or claim ids similar to the article's; nil if none does.
    func similarLocksWarning(for article: ArticleID) -> String? {

        var similar: [Claim] = []
        // order-free: sorted below
        for other in state.locking.lockTable.lookalikes[article] where other != article {
            guard let contest = state.locking.lockTable.contests[other],
                let claim = contest.lock?.claim ?? contest.pending.first,
                claim.member != state.member
            else { continue }
            similar.append(claim)
        }
        guard !similar.isEmpty else { return nil }
        let locks = similar.sorted { $0.article < $1.article }.prefix(
            NewsroomAPILimits.namedMembers
        )
        .map { "\(holder(of: $0)) holds \($0.article)" }
        return "\(locks.joined(separator: " and ")), which looks like \(article) but is a separate "
            + "lock; if it is the same article, release \(article) and ask for that one"
    }
}
