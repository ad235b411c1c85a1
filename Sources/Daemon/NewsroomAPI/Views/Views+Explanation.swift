internal import BylineClient
internal import Newsroom
internal import Replication

/// The answer to `byline why`.
extension Views {
    func explanation(of article: ArticleID, caveat: Caveat?) -> Explanation {
        let decision = state.locking.claims.decision(of: article)
        let lost = (decision?.losers ?? []).map {
            Explanation.LostClaim(
                holder: holder(of: $0), claim: "\($0.id)", term: $0.term.number,
                reason: $0.loss?.reason.map { .init($0) })
        }
        let detailed = LockExplainer(views: self, article: article, isVerbose: true)
        let brief = LockExplainer(views: self, article: article, isVerbose: false)
        // The last sentence about an unverified lock already says that the user is offline.
        let warnings =
            detailed.permission.outcome == .unverified
                && [.cutOff, .unknownNetwork].contains(caveat?.code)
            ? [] : [caveat?.text].compactMap(\.self)
        var explanation = Explanation(
            article: "\(article)", sentences: detailed.sentences + warnings,
            lock: lock(of: article), rule: decision.map { .init($0.rule) }, lost: lost,
            check: detailed.permission.outcome)
        explanation.textTime = detailed.time(in: explanation.sentences)
        let summary = (brief.sentences + warnings).map(\.withoutControls)
        explanation.summary = summary
        explanation.summaryTime = brief.time(in: summary)
        let words = wording(about: "\(article)")
        let claim = state.locking.claims.lock(of: article)?.claim
        explanation.editorText = words.join([
            words.text(of: explanation, absence: absence(ofHolderOf: article)),
            claim.flatMap { doubtWhileAlone(about: $0, in: words) },
            caveat.map { $0.editorText ?? words.t("Looking for colleagues…") },
        ])
        return explanation
    }
}
