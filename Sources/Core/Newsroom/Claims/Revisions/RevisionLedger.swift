internal import Replication

/// The latest saves of every article. They belong to the newsroom, so they remain when the claim
/// that reported them is replaced or expires, or its member is removed.
///
/// It follows saves, and not hashes, because undoing an edit repeats a hash.
struct RevisionLedger: Hashable, Sendable {
    /// Each article's saves, sorted by position.
    private(set) var saves: [ArticleID: [Save]] = [:]
    private var countByReporter: [MemberID: Int] = [:]
    private var lastExpiry: Moment?

    init(_ stored: [Save] = []) {
        for save in stored { insert(save) }
    }

    /// Returns the last save: the one with the highest position, or one that was made from it.
    ///
    /// An editor who is alone may open a text that a colleague saved while this machine was off.
    /// Her claim then has a lower term than that save, although her text is newer. Her save names
    /// its base, so it is found by following the bases.
    func last(of article: ArticleID) -> Save? {
        guard var rest = saves[article], var last = rest.popLast() else { return nil }
        while let next = rest.lastIndex(where: { follows($0, last) }) {
            last = rest.remove(at: next)
        }
        return last
    }

    /// Returns the save that a member made most recently.
    func latest(of article: ArticleID, by member: MemberID) -> Save? {
        saves[article]?.filter { $0.id.member == member }.max { $0.id < $1.id }
    }

    private func follows(_ save: Save, _ earlier: Save) -> Bool {
        guard let base = save.revision.base else { return false }
        guard base.lamport == nil else {
            return base.name == earlier.revision.name && earlier.precedes(save)
        }
        if let parent = parent(of: save) { return parent.id == earlier.id }
        // This node lacks the base too, so nothing links the two saves, and the term of a saver who
        // was away is meaningless. Fall back to wall clocks until the base arrives.
        guard save.revision.at > earlier.revision.at else { return false }
        return !leads(save, to: earlier)
    }

    /// Returns whether `later` was made from `save`, in any number of steps.
    private func leads(_ save: Save, to later: Save) -> Bool {
        sequence(first: later, next: parent(of:)).prefix(NewsroomLimits.savesPerArticle)
            .contains { $0.id == save.id }
    }

    private func parent(of save: Save) -> Save? {
        SaveAncestry(saves: saves[save.article] ?? []).find(save.revision.base, of: save)
    }

    /// Returns whether a revision is that save or descends from it, also across the saves of a run
    /// that this node has missed.
    func isAncestor(_ save: Save, ofRevision name: Text) -> Bool {
        let all = saves[save.article] ?? []
        guard let copy = all.last(where: { $0.revision.name == name }) else { return false }
        func origin(of later: Save) -> Save? {
            all.last { $0.revision.name == later.revision.run?.origin?.name && $0.id != later.id }
        }
        let line = sequence(first: copy) { parent(of: $0) ?? origin(of: $0) }
        return line.prefix(NewsroomLimits.savesPerArticle).contains { later in
            later.revision.name == save.revision.name || save.isEarlierInRun(than: later)
        }
    }

    /// Returns whether a revision was saved, or was the base of a save.
    func knows(_ name: Text, of article: ArticleID) -> Bool {
        saves[article]?.contains { $0.revision.name == name || $0.revision.base?.name == name }
            ?? false
    }

    func contains(_ revision: Revision, of article: ArticleID) -> Bool {
        saves[article]?.contains { $0.revision.isSameSave(as: revision) } ?? false
    }

    func highestTerm(of article: ArticleID) -> Term { saves[article]?.last?.position.term ?? .zero }

    /// Adds a save. Returns the saves that were evicted for it, or nil if nothing changed.
    ///
    /// - Parameter member: this node's member.
    mutating func add(_ save: Save, on member: MemberID) -> [Save]? {
        let known = saves[save.article] ?? []
        guard
            !known.contains(where: { $0.id == save.id || $0.revision.isSameSave(as: save.revision) }
            )
        else { return nil }
        insert(save)
        var dropped: [Save] = []
        if known.count >= NewsroomLimits.savesPerArticle {
            let last = last(of: save.article)?.id
            let others = (saves[save.article] ?? []).filter { $0.id != last }
            // One side of a fork may be a member's latest save, or the first save of this member's
            // latest run. Those are spared if possible.
            let runStart = startOfLatestRun(of: save.article, by: member)
            let superseded = others.prefix(others.count / 2).first {
                $0.id != runStart && $0.id != latest(of: save.article, by: $0.id.member)?.id
            }
            dropped = [superseded ?? others[0]]
        } else if countByReporter[save.reporter] ?? 0 > NewsroomLimits.savesPerMember {
            dropped = oldest(reportedBy: save.reporter).filter { $0 != save }
        }
        for old in dropped { remove(old) }
        return dropped == [save] ? nil : dropped
    }

    private func startOfLatestRun(of article: ArticleID, by member: MemberID) -> StampID? {
        guard let latest = latest(of: article, by: member) else { return nil }
        return saves[article]?.filter { $0.isEarlierInRun(than: latest) }.map(\.id).min()
    }

    /// Takes the time of a known save from its author, whose clock has been set since. Returns the
    /// save if it has changed.
    mutating func correctTime(from report: Save) -> Save? {
        guard report.reporter == report.revision.member,
            let index = saves[report.article]?.firstIndex(where: { $0.id == report.id }),
            saves[report.article]?[index].revision.name == report.revision.name,
            saves[report.article]?[index].revision.at != report.revision.at
        else { return nil }
        saves[report.article]?[index].revision.at = report.revision.at
        return saves[report.article]?[index]
    }

    /// Returns a member's oldest saves for eviction. It takes an eighth of the quota at once, so
    /// that a flood does not cause a search for every save.
    private func oldest(reportedBy member: MemberID) -> [Save] {
        let all = saves.values.joined().filter { $0.reporter == member }
            .sorted { ($0.learned, $0.id, $0.article) < ($1.learned, $1.id, $1.article) }
        return Array(all.prefix(NewsroomLimits.savesPerMember / 8))
    }

    func isExpiryDue(at now: Moment) -> Bool {
        !saves.isEmpty && lastExpiry.map { now - $0 >= NewsroomLimits.collectPause } ?? true
    }

    /// Removes and returns the saves of articles that were not saved within the history's retention
    /// period, unless they are in use.
    mutating func expire(at now: Time, isInUse: (ArticleID) -> Bool) -> [Save] {
        lastExpiry = now.monotonic
        let expired = saves.keys.sorted().flatMap { article -> [Save] in
            let all = saves[article] ?? []
            let isRecent = all.contains {
                now.wall.isWithin(NewsroomLimits.revisionsKept, after: $0.learned)
            }
            return isRecent || isInUse(article) ? [] : all
        }
        for save in expired { remove(save) }
        return expired
    }

    mutating func markSeen(_ fork: RevisionFork) {
        guard let index = saves[fork.article]?.firstIndex(where: { $0.id == fork.id }) else {
            return
        }
        saves[fork.article]?[index].isForkSeen = true
    }

    private mutating func insert(_ save: Save) {
        let index = saves[save.article]?.lastIndex { $0.precedes(save) }.map { $0 + 1 } ?? 0
        saves[save.article, default: []].insert(save, at: index)
        countByReporter[save.reporter, default: 0] += 1
    }

    private mutating func remove(_ save: Save) {
        saves[save.article]?.removeAll { $0.id == save.id }
        if saves[save.article]?.isEmpty == true { saves[save.article] = nil }
        countByReporter[save.reporter, default: 0] -= 1
    }
}
