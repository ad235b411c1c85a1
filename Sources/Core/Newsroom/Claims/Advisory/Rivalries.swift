internal import Replication

/// What has newly become known about the rivals of this member's held claims.
///
/// A claim is contested from when a held rival becomes known until that rival ends, for at most
/// `NewsroomLimits.contest`. It is neither renewed nor established meanwhile, so that both editors
/// compare the same standings.
struct Rivalries: Hashable, Sendable {
    private var firstKnown: [ArticleID: [StampID: Moment]] = [:]
    private(set) var contested: Set<ArticleID> = []
    /// The releases that have arrived since each article was last settled.
    private var newReleases: [ArticleID: [Claim]] = [:]

    mutating func update(_ article: ArticleID, heldRivals: [StampID], at now: Moment) {
        let known = firstKnown.removeValue(forKey: article) ?? [:]
        contested.remove(article)
        for rival in heldRivals {
            let since = known[rival] ?? now
            firstKnown[article, default: [:]][rival] = since
            if now - since < NewsroomLimits.contest { contested.insert(article) }
        }
    }

    mutating func learn(_ release: Claim) {
        newReleases[release.article, default: []].append(release)
    }

    mutating func takeReleases(of article: ArticleID) -> [Claim] {
        newReleases.removeValue(forKey: article) ?? []
    }

    mutating func end(_ article: ArticleID) {
        (firstKnown[article], newReleases[article]) = (nil, nil)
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

    /// Notes a colleague's release of an article that this member holds, if it is news.
    mutating func noteRelease(_ claim: Claim, replacing before: Claim?) {
        guard !needsMajority, !claim.isHeld, claim.member != member,
            heldArticles.contains(claim.article)
        else { return }
        let isKnown = before?.id == claim.id && before?.isHeld == false
        let hasNewSave = claim.reportsOwnSave && before?.reportsOwnSave == false
        if !isKnown || hasNewSave { rivalries.learn(claim) }
    }

    /// Returns whether a claim was released before `mine` began, by the wall clocks.
    func wasReleased(_ other: Claim, before mine: Claim) -> Bool {
        other.releasedAt.map { peers.localTime($0, of: other.member) < mine.began } ?? false
    }

    private func isOverlap(_ release: Claim, with mine: Claim) -> Bool {
        let couldSave = release.loss == nil && !release.isMarked
        let wasKnown = mine.hasPassed(release) || mine.supersedes.first == release.id
        guard wasKnown else { return couldSave || release.reportsOwnSave }
        // She knew of that tenure, so only a save that she did not know then is news.
        let save = revisions.ledger.saves[mine.article]?.last { $0.revision == release.revision }
        return release.reportsOwnSave && save.map { $0.learned > mine.began } == true
    }

    /// Tells the editor who else has worked on an article that she keeps.
    ///
    /// Ada is cut off. Grace takes the article over, saves and releases it. Ada may keep the lock
    /// when they meet, but her text lacks Grace's changes.
    mutating func reportOverlaps(with mine: Claim, _ out: inout Outbox) {
        for release in rivalries.takeReleases(of: mine.article) {
            guard isOverlap(release, with: mine),
                !wasReleased(release, before: mine),
                !log.pastRuns.hasNotice(of: release.id), inbox.notices[release.id] == nil
            else { continue }
            node.mark(.overlapReported)
            let announcement = Notice(overlapWith: release, at: now.wall).announcement
            out.write(inbox.store(announcement))
            out.add(.notify(announcement), barrier: .onAllWrites)
        }
    }
}
