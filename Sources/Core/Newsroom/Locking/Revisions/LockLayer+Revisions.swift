internal import Replication

/// How an editor's copy relates to the last known revision of its article.
public enum CopyStatus: Hashable, Sendable {
    /// The copy is the last revision, or there is nothing to compare it with.
    case current
    /// This node has never seen the revision, but may have missed its save. Saving is permitted.
    case possiblyNewer(last: Revision)
    /// This node has never seen the revision, and knows of no period in which it could have missed
    /// the save.
    case unknown(last: Revision)
    /// A later revision was saved.
    case superseded(by: Revision)

    /// The revision that forbids a save from this copy; nil if nothing does.
    public var missedRevision: Revision? {
        switch self {
        case .current, .possiblyNewer: nil
        case .unknown(let last), .superseded(let last): last
        }
    }
}

/// The revision from which this member's editor works during a tenure.
struct WorkingCopy: Hashable, Sendable {
    let name: Text
    /// The last known revision at the time when the editor named the copy.
    let comparedWith: Revision?
    /// False if the copy was refused as unknown.
    var isAccepted = true
}

extension LockLayer {
    // MARK: Reading

    /// Returns the last revision of an article that this node knows of.
    public func lastRevision(of article: ArticleID) -> Revision? {
        let last = revisions.last(of: article)?.revision
        // An older daemon may carry forward a save whose own entry this node never received.
        guard let carried = lockTable.contests[article]?.deciding?.claim.revision,
            carried.position == nil, !revisions.contains(carried, of: article),
            last.map({ carried.at > $0.at }) ?? true
        else { return last }
        return carried
    }

    /// Returns an article's recorded saves, oldest first.
    public func savedRevisions(of article: ArticleID) -> [Revision] {
        (revisions.saves[article] ?? []).map(\.revision)
    }

    /// Returns the names of an article's recorded revisions and their bases, oldest first.
    public func knownRevisions(of article: ArticleID) -> [Text] {
        var seen: Set<Text> = []
        return (revisions.saves[article] ?? [])
            .flatMap { [$0.revision.base?.name, $0.revision.name].compactMap(\.self) }
            .filter { seen.insert($0).inserted }
    }

    /// Compares a copy with the recorded saves.
    ///
    /// - Parameter copy: the revision that the text was made from, or nil if it is unknown.
    public func status(ofCopy copy: Text?, of article: ArticleID) -> CopyStatus {
        guard let copy, let last = lastRevision(of: article), last.name != copy else {
            return .current
        }
        if revisions.knows(copy, of: article) { return .superseded(by: last) }
        // An accepted copy does not become stale when a colleague without newer saves connects.
        let isAccepted = workingCopies[article] == WorkingCopy(name: copy, comparedWith: last)
        let isBehind = verification.mayHaveMissedSaves && peers.connectivity != .connected
        return isBehind || isAccepted
            ? .possiblyNewer(last: last) : .unknown(last: last)
    }

    // MARK: The working copy

    /// Records the revision that the holder reports it is working from, unless that is outdated.
    package mutating func recordWorkingCopy(_ copy: Text?, of article: ArticleID) {
        guard let copy, lockTable.claim(of: article, by: member)?.isHeld == true else { return }
        let status = status(ofCopy: copy, of: article)
        if case .superseded = status { return }
        let isAccepted = status.missedRevision == nil
        guard isAccepted || workingCopies[article]?.isAccepted != true else { return }
        workingCopies[article] = WorkingCopy(
            name: copy, comparedWith: lastRevision(of: article), isAccepted: isAccepted)
    }

    // MARK: Recording saves

    /// Records the save that an entry reports, and notifies the editor if it forks one of their
    /// own.
    mutating func learnSave(from entry: NewsroomEntry, _ out: inout Outbox) {
        guard let save = Save(in: entry, learned: now.wall),
            // Entries from a peer's journal have not been checked against the clock advance limit.
            save.position.term.number <= node.clock.now.value,
            save.position.lamport <= node.clock.now,
            !revisions.contains(save.revision, of: save.article)
        else { return }
        let known = revisions.unseenForks(of: save.article, for: member).map(\.own.id)
        guard let dropped = revisions.add(save) else { return }
        out.write([.memory(.save(save, evidence: entry.payload.statement))])
        forget(dropped, &out)
        for fork in revisions.unseenForks(of: save.article, for: member)
        where !known.contains(fork.own.id) {
            out.add(.notify(.revisionForked(fork)), barrier: .onAllWrites)
        }
    }

    /// Follows a saver's newest entry if it has corrected the time of her save.
    mutating func correctSave(from entry: NewsroomEntry, _ out: inout Outbox) {
        guard let report = Save(in: entry, learned: now.wall),
            let save = revisions.correctTime(from: report)
        else { return }
        forget([save], &out)
        out.write([.memory(.save(save, evidence: entry.payload.statement))])
        if save.isForkSeen { out.write([.memory(.forkSeen(save.article, save.id))]) }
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
    }

    /// Forgets old saves, but only while peers confirm this machine's date: a clock that was set
    /// years ahead must not wipe the ledger.
    package mutating func expireSaves(_ out: inout Outbox) {
        guard revisions.isExpiryDue(at: moment) else { return }
        let isDateConfirmed =
            peers.connectivity == .connected && peers.detector.hasListened(at: moment)
            && peers.isWallClockConfirmed
        guard isDateConfirmed || !roster.hasPeers(of: member) else { return }
        // A save only looks old if this machine's clock was years behind when it was learned.
        let contests = lockTable.contests
        forget(revisions.expire(at: now) { contests[$0] != nil }, &out)
    }

    private func forget(_ saves: [Save], _ out: inout Outbox) {
        out.write(saves.map { .memory(.forgetSave($0.article, $0.id)) })
    }
}
