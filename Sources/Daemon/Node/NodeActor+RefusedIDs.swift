internal import BylineClient
internal import Logging
public import Newsroom

extension NodeActor {
    /// Releases the claims and waits of articles whose ids an earlier version accepted but the API
    /// now rejects, such as ids with a no-break space. Otherwise nobody could release these locks.
    public func releaseInvalidIDs(in boot: Boot) {
        let articles =
            boot.ownClaims.filter(\.isHeld).map(\.article) + boot.waits.map(\.entry.article)
        for article in Set(articles).sorted() {
            do {
                _ = try ArticleName.normalized(article.description)
            } catch {
                logger.warning("releasing \(article), whose id is no longer valid: \(error)")
                begin(.unwait(article)) { _, _ in }
                begin(.release(article)) { _, _ in }
            }
        }
    }
}
