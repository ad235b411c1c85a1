internal import BylineClient
internal import Newsroom
internal import Replication

extension Views {
    /// Names the similar articles that are held, one sentence each.
    func similarLocks(to article: ArticleID) -> [String] {
        state.claims(similarTo: article).prefix(NewsroomAPILimits.namedMembers).map {
            "a similar article, \($0.article), is held by \(holder(of: $0))"
        }
    }

    /// The colleagues' claims that ``similarLocksWarning(for:in:)`` names.
    func colleaguesClaims(similarTo article: ArticleID) -> ArraySlice<Claim> {
        state.claims(similarTo: article).filter { $0.member != state.member }.prefix(
            NewsroomAPILimits.namedMembers)
    }

    /// Warns that colleagues hold or claim ids similar to the article's; nil if none does.
    func similarLocksWarning(for article: ArticleID, in words: Wording) -> String? {
        let locks = colleaguesClaims(similarTo: article)
        guard !locks.isEmpty else { return nil }
        let own = ["article": "\(article)"]
        let advice = words.t(
            "If it is the same article, release {article} and ask for that one.", own)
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
