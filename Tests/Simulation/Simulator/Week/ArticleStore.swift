internal import Newsroom
internal import Replication

/// The newsroom's CMS, which is always reachable. It numbers revisions, and refuses a token that is
/// lower than one it has seen.
final class ArticleStore {
    private var published = 0
    private(set) var articles: [ArticleID]
    private var revisions: [ArticleID: Int] = [:]
    private var fences: [ArticleID: StampID] = [:]

    init(articles count: Int) {
        articles = (0..<count).compactMap { try? ArticleID("article-\($0)") }
    }

    /// Replaces the oldest article with a new one.
    func publish() {
        published += 1
        guard let new = try? ArticleID("story-\(published)") else { return }
        articles = articles.dropFirst() + [new]
    }

    func revision(of article: ArticleID) -> Text? {
        try? Text("\(revisions[article] ?? 0)", limit: NewsroomLimits.revisionBytes)
    }

    /// Returns the token that the claim would have to exceed, or nil if the store accepts the
    /// claim.
    func fence(against claim: Claim) -> LamportStamp? {
        guard let fence = fences[claim.article], fence != claim.id,
            fence.lamport >= claim.id.lamport
        else { return nil }
        return fence.lamport
    }

    /// Saves a text and returns its revision.
    func save(under claim: Claim) -> Text? {
        fences[claim.article] = claim.id
        revisions[claim.article, default: 0] += 1
        return revision(of: claim.article)
    }
}
