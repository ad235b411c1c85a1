/// The result for one article in a batch claim or release.
public struct BatchItem: Hashable, Sendable {
    public let article: ArticleID
    /// The reply that a request for this article alone would get.
    public let reply: Reply

    public init(article: ArticleID, reply: Reply) {
        self.article = article
        self.reply = reply
    }
}
