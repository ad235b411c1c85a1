/// Batch claims and releases. A batch succeeds or fails as a whole, based on this node's state.
/// Afterwards the claims are independent, so losing one in a tie does not affect the others.
extension LockLayer {
    package mutating func claimAll(
        _ articles: [ArticleID], _ details: ClaimDetails, offline: Bool, _ out: inout Outbox
    ) {
        let blockers = articles.compactMap { article in
            refusal(toClaiming: article, details, offline: offline)
                .map { BatchItem(article: article, reply: $0) }
        }
        guard blockers.isEmpty else { return out.answer(.blocked(blockers)) }
        let added = Set(articles).filter { !claims.heldArticles.contains($0) }
        guard claims.heldArticles.count + added.count <= NewsroomLimits.ownClaims else {
            return out.answer(.full(limit: NewsroomLimits.ownClaims))
        }
        let request = out.request.take()
        for article in articles {
            mutableClaims.renewOwnClaim(of: article, details, &out)
            claim(article, details, offline: offline, &out)
        }
        setLeases(of: articles, details)
        out.request = request
        let items = articles.compactMap { article in
            (claims.ownPending(article).map(Reply.pending)
                ?? claims.lockTable.lock(of: article).map(Reply.held))
                .map { BatchItem(article: article, reply: $0) }
        }
        out.answer(.batch(items))
    }

    package mutating func releaseAll(
        _ articles: [ArticleID], note: Text?, for command: Command, _ out: inout Outbox
    ) {
        let blockers = articles.compactMap { article -> BatchItem? in
            let lock = claims.ownPending(article) ?? claims.lockTable.lock(of: article)
            guard lock?.member != member else { return nil }
            return BatchItem(
                article: article, reply: lock.map { .refused($0, .heldByOther) } ?? .free)
        }
        guard blockers.isEmpty else { return out.answer(.blocked(blockers)) }
        let request = out.request.take()
        for article in articles { release(article, nil, note: note, for: command, &out) }
        out.request = request
        let items = articles.compactMap { article in
            claims.lockTable.claim(of: article, by: member)
                .map { BatchItem(article: article, reply: .released($0)) }
        }
        out.answer(.batch(items))
    }
}
