internal import BylineClient
internal import Newsroom
internal import Replication

extension Views {
    /// Warns that colleagues hold or claim ids similar to the article's; nil if none does.
    func similarLocksWarning(for article: ArticleID, in words: Wording) -> String? {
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
        let own = ["article": "\(article)"]
        let advice = words.t(
            "If it is the same article, release {article} and ask for that one.", own)
        if words.isForTerminal {
            let held = locks.map { "\(holder(of: $0)) holds \($0.article)" }.joined(
                separator: " and ")
            return "\(held), which looks like \(article) but is a separate lock; \(advice)"
        }
        let facts = locks.map { lock -> String? in
            var values = own
            values["name"] = words.subject(holder(of: lock))
            values["other"] = "\(lock.article)"
            return words.t(
                "{name} holds {other}, which looks like {article} but is a separate lock.", values)
        }
        return words.join(facts + [advice])
    }
}
