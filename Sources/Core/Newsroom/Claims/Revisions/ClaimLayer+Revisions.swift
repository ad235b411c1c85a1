internal import Replication

/// Connects ``RevisionState`` with the rest of the node.
extension ClaimLayer {
    private func context(of article: ArticleID) -> RevisionState.Context {
        RevisionState.Context(
            article: article, member: member, clock: node.clock.now, now: now.wall,
            carried: lockTable.contests[article]?.deciding?.claim.revision,
            isBehind: verification.mayHaveMissedSaves && peers.connectivity != .connected)
    }

    private mutating func dispatch(_ action: RevisionState.Action, _ out: inout Outbox) {
        out.write(revisions.reduce(action).map { .memory($0) })
    }

    // MARK: Reading

    /// Returns the last revision of an article that this node knows of.
    public func lastRevision(of article: ArticleID) -> Revision? {
        revisions.last(in: context(of: article))
    }

    /// Returns an article's recorded saves, oldest first.
    public func savedRevisions(of article: ArticleID) -> [Revision] {
        (revisions.ledger.saves[article] ?? []).map(\.revision)
    }

    /// Returns the names of an article's recorded revisions and their bases, oldest first.
    public func knownRevisions(of article: ArticleID) -> [Text] {
        var seen: Set<Text> = []
        return (revisions.ledger.saves[article] ?? [])
            .flatMap { [$0.revision.base?.name, $0.revision.name].compactMap(\.self) }
            .filter { seen.insert($0).inserted }
    }

    package func knows(revision name: Text, of article: ArticleID) -> Bool {
        revisions.ledger.knows(name, of: article)
    }

    package func lastOwnRevision(of article: ArticleID) -> Revision? {
        revisions.ledger.latest(of: article, by: member)?.revision
    }

    /// Compares a copy with the recorded saves.
    ///
    /// - Parameter copy: the revision that the text was made from, or nil if it is unknown.
    public func status(ofCopy copy: Text?, of article: ArticleID) -> CopyStatus {
        copy.map { revisions.status(of: $0, in: context(of: article)) } ?? .current
    }

    package func makeRevision(_ name: Text, from base: Text? = nil, under claim: Claim) -> Revision
    {
        revisions.makeRevision(name, from: base, under: claim, in: context(of: claim.article))
    }

    // MARK: The working copy

    /// Records the revision that the holder reports it is working from, unless that is outdated.
    package mutating func recordWorkingCopy(_ copy: Text?, of article: ArticleID) {
        guard let copy, lockTable.claim(of: article, by: member)?.isHeld == true else { return }
        revisions.reduce(.opened(copy, context(of: article)))
    }

    // MARK: Recording saves

    /// Returns the revision of a save under this member's claim. A holder goes on from it.
    package mutating func recordRevision(_ name: Text, from base: Text?, under mine: Claim)
        -> Revision
    {
        let base = base ?? (mine.isHeld ? nil : mine.revision?.name)
        let revision = makeRevision(name, from: base, under: mine)
        if mine.isHeld { revisions.reduce(.saved(revision, mine.article)) }
        return revision
    }

    /// Records the save that an entry reports, and notifies the editor if it forks one of their
    /// own.
    mutating func learnSave(from entry: NewsroomEntry, isNewest: Bool = false, _ out: inout Outbox)
    {
        guard let save = Save(in: entry, learned: now.wall) else { return }
        let evidence = entry.payload.statement
        let context = context(of: save.article)
        let wasKnown = revisions.ledger.contains(save.revision, of: save.article)
        let known = revisions.ledger.saves[save.article] ?? []
        dispatch(.reported(save, evidence: evidence, isNewest: isNewest, context), &out)
        guard !wasKnown, revisions.ledger.contains(save.revision, of: save.article) else { return }
        reportForks(revealedBy: save, among: known, &out)
        noteSave(save)
    }

    /// Records the saves that the journal found in a peer's journal, or in its own after an
    /// upgrade.
    package mutating func learnSaves(from answer: JournalAnswer, _ out: inout Outbox) {
        switch answer {
        case .adopted(_, _, let entries):
            for entry in entries ?? [] { learnSave(from: entry, &out) }
        case .saves(let entries):
            for entry in entries { learnSave(from: entry, &out) }
            out.write([.memory(.savesImported)])
        case .told, .recalled, .lacking, .failed: break
        }
        for article in overlaps.articlesWithNews {
            guard let mine = lockTable.claim(of: article, by: member), mine.isHeld else { continue }
            reportOverlaps(with: mine, &out)
        }
    }

    /// Forgets old saves, but only while peers confirm this machine's date: a clock that was set
    /// years ahead must not wipe the ledger.
    package mutating func expireSaves(_ out: inout Outbox) {
        guard revisions.ledger.isExpiryDue(at: moment) else { return }
        let isDateConfirmed =
            peers.connectivity == .connected && peers.detector.hasListened(at: moment)
            && peers.isWallClockConfirmed
        guard isDateConfirmed || !roster.hasPeers(of: member) else { return }
        // A save only looks old if this machine's clock was years behind when it was learned.
        let contests = lockTable.contests
        dispatch(.expiryDue(now, isInUse: { contests[$0] != nil }), &out)
    }
}
