internal import Replication

/// The signs that colleagues have worked on the articles that this member holds, and of whom she
/// has been told in her present tenures.
struct Overlaps: Hashable, Sendable {
    struct News: Hashable, Sendable {
        var releases: [Claim] = []
        var saves: [Save] = []
    }

    /// What has arrived since each article was last settled.
    private var news: [ArticleID: News] = [:]
    /// For each colleague of whom she was told, the first stamp of that colleague's tenure at the
    /// time. Its release is then no news.
    private var told: [ArticleID: [MemberID: LamportStamp]] = [:]

    var articlesWithNews: [ArticleID] { news.keys.sorted() }

    /// The colleagues of whom she has been told, each with that tenure's first stamp.
    func told(about article: ArticleID) -> [MemberID: LamportStamp] { told[article] ?? [:] }

    mutating func add(release: Claim) {
        news[release.article, default: News()].releases.append(release)
    }

    mutating func add(_ save: Save) { news[save.article, default: News()].saves.append(save) }

    mutating func takeNews(of article: ArticleID) -> News? { news.removeValue(forKey: article) }

    mutating func markTold(of colleague: MemberID, in tenure: LamportStamp, _ article: ArticleID) {
        told[article, default: [:]][colleague] = tenure
    }

    mutating func end(_ article: ArticleID) {
        news[article] = nil
        told[article] = nil
    }
}

extension ClaimLayer {
    /// Notes a colleague's release of an article that this member holds, if it is news.
    mutating func noteRelease(_ claim: Claim, replacing before: Claim?) {
        guard !needsMajority, !claim.isHeld, claim.member != member,
            heldArticles.contains(claim.article)
        else { return }
        // A crash can lose a release. Its author then holds the article again, and may save it.
        let wasHeldAgain =
            claim.reportsOwnSave && before?.revision != claim.revision
            && before?.releasedAt != claim.releasedAt
        let isKnown = before?.id == claim.id && before?.isHeld == false && !wasHeldAgain
        let hasNewSave = claim.reportsOwnSave && before?.reportsOwnSave == false
        guard !isKnown || hasNewSave && !isJudged(claim) else { return }
        overlaps.add(release: claim)
    }

    /// Notes a colleague's newly recorded save of an article that this member holds.
    mutating func noteSave(_ save: Save) {
        guard !needsMajority, save.id.member != member, heldArticles.contains(save.article) else {
            return
        }
        if let tenure = tenure(of: save), isJudged(tenure) { return }
        overlaps.add(save)
    }

    /// Returns whether a save that is reported late can add nothing to a release that is known.
    /// Either she was told when that release arrived, or it came before her claim. That needs no
    /// clocks, whose smallest difference would turn an ordinary hand-over into an overlap.
    private func isJudged(_ known: Claim) -> Bool {
        guard !known.isHeld, let mine = lockTable.claim(of: known.article, by: member) else {
            return false
        }
        let couldSave = known.loss == nil && !known.wasCutOff
        return wasGiven(known, to: mine) || couldSave && !mine.hasPassed(known)
    }

    private func wasGiven(_ release: Claim, to lock: Claim) -> Bool {
        release.offer?.member == lock.member && release.term < lock.origin.term
            && !lock.hasPassed(release)
    }

    /// Recalls of whom an earlier run has told her. It judged each save when it recorded it.
    mutating func restoreOverlaps(with mine: Claim) {
        for save in revisions.ledger.saves[mine.article] ?? []
        where save.learned >= mine.began && isDated(save, after: mine) {
            noteTold(of: save.id.member, mine.article)
        }
    }

    /// Tells the editor who else has worked on an article that she keeps.
    ///
    /// Ada is cut off. Grace takes the article over, saves and releases it. Ada may keep the lock
    /// when they meet, but her text lacks Grace's changes. If Grace has opened the article again,
    /// that claim has replaced her release, and only the recorded save shows her work.
    mutating func reportOverlaps(with mine: Claim, _ out: inout Outbox) {
        guard let news = overlaps.takeNews(of: mine.article) else { return }
        for release in news.releases
        where isOverlap(release, with: mine) && !wasReleased(release, before: mine) {
            guard overlaps.told(about: mine.article)[release.member] != release.origin.lamport
            else {
                continue
            }
            report(release, as: .overlapReported, &out)
        }
        for save in news.saves where isOverlap(save, with: mine) {
            guard overlaps.told(about: mine.article)[save.id.member] == nil else { continue }
            guard !hasForkNotice(with: save.id.member, during: mine) else {
                noteTold(of: save.id.member, mine.article)
                continue
            }
            // The notice is stored with a release, which stands in for the save.
            let release = Claim(
                article: save.article, id: save.id, term: save.position.term, status: .released,
                since: save.revision.at)
            report(release, as: .colleaguesSaveReported, &out)
        }
    }

    private mutating func report(_ release: Claim, as branch: RareBranch, _ out: inout Outbox) {
        noteTold(of: release.member, release.article)
        guard !log.pastRuns.hasNotice(of: release.id), inbox.notices[release.id] == nil else {
            return
        }
        node.mark(branch)
        let announcement = Notice(overlapWith: release, at: now.wall).announcement
        out.write(inbox.store(announcement))
        out.add(.notify(announcement), barrier: .onAllWrites)
    }

    private mutating func noteTold(of colleague: MemberID, _ article: ArticleID) {
        let tenure = lockTable.claim(of: article, by: colleague)?.origin.lamport
        overlaps.markTold(of: colleague, in: tenure ?? .zero, article)
    }

    private func isOverlap(_ release: Claim, with mine: Claim) -> Bool {
        let couldSave = release.loss == nil && !release.wasCutOff
        let wasKnown = mine.hasPassed(release) || mine.supersedes.first == release.id
        guard wasKnown else { return couldSave || release.reportsOwnSave }
        // She knew of that tenure, so only a save that she did not know then is news.
        let save = revisions.ledger.saves[mine.article]?.last { $0.revision == release.revision }
        return release.reportsOwnSave && save.map { $0.learned > mine.began } == true
    }

    private func isOverlap(_ save: Save, with mine: Claim) -> Bool {
        isDated(save, after: mine) && !revisions.isInWorkingCopy(save, orElse: copy(under: mine))
    }

    /// Returns the revision that the user's text is assumed to have. A renewed claim carries the
    /// last known revision, which the text lacks if a colleague saved it during this tenure.
    private func copy(under mine: Claim) -> Text? {
        let save = revisions.ledger.saves[mine.article]?.last { $0.revision == mine.revision }
        let isMissing = save.map { $0.learned > mine.began && isDated($0, after: mine) } == true
        return isMissing ? nil : mine.revision?.name
    }

    /// Returns whether a colleague saved during a tenure. A save is dated when it is reported, so
    /// one does not count whose own tenure had ended before, as in an ordinary hand-over.
    private func isDated(_ save: Save, after lock: Claim) -> Bool {
        let saver = save.id.member
        guard saver != lock.member, peers.localTime(save.revision.at, of: saver) > lock.began else {
            return false
        }
        guard let tenure = tenure(of: save) else { return true }
        return !wasReleased(tenure, before: lock) && !wasGiven(tenure, to: lock)
    }

    /// Returns the saver's last known claim, if she made the save in its tenure.
    private func tenure(of save: Save) -> Claim? {
        guard let last = lockTable.claim(of: save.article, by: save.id.member) else { return nil }
        let term = save.position.term
        return last.origin.term <= term && term <= last.term ? last : nil
    }
}
