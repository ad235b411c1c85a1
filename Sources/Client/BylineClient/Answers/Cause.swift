/// The condition that an event reports to the editor. Her message is withdrawn when that ends.
package enum Cause: Hashable, Sendable {
    case request(article: String, asker: String)
    /// A colleague or an agent holds the article.
    case lock(article: String, claim: String)
    /// She must save before her lock moves.
    case yield(article: String)
    case loss(article: String, notice: String?)
    case staleCopy(article: String)
    case conflict(article: String)
    case unreportedFile(article: String)
    case unprotectedFolder

    /// Nil if no event would show its end.
    package init?(of event: Event) {
        let article = event.article ?? ""
        switch event.name {
        case .unprotected: self = .unprotectedFolder
        case .fileUnreported: self = .unreportedFile(article: article)
        case .asked:
            guard let asker = event.by else { return nil }
            self = .request(article: article, asker: asker.member)
        case .fileHeld, .blocked:
            guard let lock = event.lock, !lock.holder.isSelf else { return nil }
            self = .lock(article: article, claim: lock.claim)
        case .yield: self = .yield(article: article)
        case .lost: self = .loss(article: article, notice: event.notice)
        case .fileStale: self = .staleCopy(article: article)
        case _ where event.conflict == true: self = .conflict(article: article)
        default: return nil
        }
    }

    package func isEnded(by event: Event) -> Bool {
        let hasMoved = [.claimed, .taken, .given, .released, .offered].contains(event.name)
        switch self {
        case .request(let article, let asker):
            guard event.article == article else { return false }
            let isAsking = event.line?.contains { $0.who.member == asker && $0.asks }
            return isAsking == false || hasMoved && event.lock?.holder.isSelf != true
        case .lock(let article, let claim):
            return event.article == article && hasMoved && event.lock?.claim != claim
        case .yield(let article):
            return event.article == article
                && (event.name == .lost || hasMoved && event.lock?.holder.isSelf != true)
        case .loss(let article, let notice):
            return event.article == article && hasMoved && event.lock?.holder.isSelf == true
                || event.name == .seen && notice.map { event.notices?.contains($0) } == true
        case .unprotectedFolder: return event.name == .protected
        case .unreportedFile(let article):
            return event.article == article && event.name == .fileReported
        case .staleCopy(let article): return event.article == article && event.name == .fileArrived
        case .conflict(let article): return event.article == article && event.name == .fileResolved
        }
    }
}
