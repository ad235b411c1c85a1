internal import BylineClient
internal import Logging
internal import Newsroom

extension NodeActor {
    /// Gives up the claims and waits of articles whose ids an earlier version accepted and the API
    /// refuses now, such as ids with a no-break space. Nobody could ever release these locks.
    func giveUpRefusedIDs(in boot: Boot) {
        let articles =
            boot.ownClaims.filter(\.isHeld).map(\.article) + boot.waits.map(\.wish.article)
        for article in Set(articles).sorted() {
            do {
                _ = try ArticleName.normalized(article.description)
            } catch {
                logger.warning("giving up \(article), whose id is not valid any more: \(error)")
                begin(.unwait(article)) { _, _ in }
                begin(.release(article)) { _, _ in }
            }
        }
    }
}
