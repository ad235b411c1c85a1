/// A member's unsigned confirmation that a claim decides its article, under the `advisory` policy.
/// It needs no signature, because a forgery gains no more than a take-over would. Under
/// the `quorum` policy safety depends on acks, so an ``Ack`` is signed.
public struct PlainAck: Hashable, Sendable, Codable {
    public let article: ArticleID
    public let claim: StampID

    public init(article: ArticleID, claim: StampID) {
        self.article = article
        self.claim = claim
    }
}
