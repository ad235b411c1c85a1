internal import Replication

/// What has newly become known about the rivals of this member's held claims.
///
/// A claim is contested from when a held rival becomes known until that rival ends, for at most
/// `NewsroomLimits.contest`. It is neither renewed nor established meanwhile, so that both editors
/// compare the same standings.
struct Rivalries: Hashable, Sendable {
    private var firstKnown: [ArticleID: [StampID: Moment]] = [:]
    private(set) var contested: Set<ArticleID> = []

    mutating func update(_ article: ArticleID, heldRivals: [StampID], at now: Moment) {
        let known = firstKnown.removeValue(forKey: article) ?? [:]
        contested.remove(article)
        for rival in heldRivals {
            let since = known[rival] ?? now
            firstKnown[article, default: [:]][rival] = since
            if now - since < NewsroomLimits.contest { contested.insert(article) }
        }
    }

    mutating func end(_ article: ArticleID) {
        firstKnown[article] = nil
        contested.remove(article)
    }
}

extension ClaimLayer {
    /// Returns the other members' held claims of an article, the highest ranking first.
    func heldRivals(of article: ArticleID) -> [Claim] {
        // order-free: sorted
        let all = lockTable.contests[article]?.contenders.values.filter {
            $0.claim.isHeld && $0.claim.member != member && !$0.isEnded
        }
        return (all ?? []).sorted(by: AdvisoryPolicy.outranks).map(\.claim)
    }

    /// Decides whether this member's claim is contested. After a long split, a rival's claim can
    /// arrive before its beacon, so only a rival that was passed is ignored for being gone.
    mutating func updateContest(of mine: Claim) {
        guard !needsMajority else { return }
        let rivals = heldRivals(of: mine.article).filter {
            peers.detector.isReachable($0.member) || !mine.hasPassed($0)
        }
        rivalries.update(mine.article, heldRivals: rivals.map(\.id), at: moment)
    }

    /// Returns whether a claim was released before `mine` began, by the wall clocks.
    func wasReleased(_ other: Claim, before mine: Claim) -> Bool {
        other.releasedAt.map { peers.localTime($0, of: other.member) < mine.began } ?? false
    }
}
