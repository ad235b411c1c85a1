internal import Replication

/// Notifies the editor when one of her saves and a colleague's have left the same revision.
///
/// The notice is stored when it is found, so neither later saves nor eviction withdraw it.
extension ClaimLayer {
    private typealias Pair = (own: Save, other: Save)

    /// Reports the forks that a new save has revealed.
    ///
    /// - Parameter known: the article's saves before that one. Their forks are no news.
    mutating func reportForks(revealedBy save: Save, among known: [Save], _ out: inout Outbox) {
        let acrossRuns = !isOfFile(save)
        let all = (known + [save]).sorted { $0.precedes($1) }
        let found = SaveAncestry(saves: all).forks(of: member, acrossRuns: acrossRuns)
        guard !found.isEmpty else { return }
        let earlier = SaveAncestry(saves: known).forks(of: member, acrossRuns: acrossRuns)
        for fork in storeNotices(of: found, besides: earlier, &out) {
            out.add(.notify(.revisionForked(fork)), barrier: .onAllWrites)
        }
    }

    /// Stores the unseen notices of a home of format 5, which derived them from equal bases.
    mutating func storeDerivedForks(_ out: inout Outbox) {
        for (_, saves) in revisions.ledger.saves.sorted(by: { $0.key < $1.key }) {
            let ancestry = SaveAncestry(saves: saves)
            let found = ancestry.forks(of: member, acrossRuns: false)
            guard found.contains(where: { !hasNotice($0.own) }) else { continue }
            let noticed = ancestry.forks(of: member, acrossRuns: true).filter { hasNotice($0.own) }
            storeNotices(of: found, besides: noticed, &out)
        }
    }

    /// Returns whether the editor has an unseen notice of a fork with this colleague that arose
    /// during a tenure.
    func hasForkNotice(with colleague: MemberID, during tenure: Claim) -> Bool {
        inbox.notices.values.contains { notice in
            guard case .revisionForked(let fork) = notice.announcement else { return false }
            return fork.article == tenure.article && fork.other.member == colleague
                && fork.at >= tenure.began
        }
    }

    /// Stores at most one notice for each of her saves, and for each pair of runs.
    @discardableResult
    private mutating func storeNotices(of pairs: [Pair], besides old: [Pair], _ out: inout Outbox)
        -> [RevisionFork]
    {
        var covered = old
        var stored: [RevisionFork] = []
        for pair in pairs where !hasNotice(pair.own) {
            guard !covered.contains(where: { isSameFork($0, pair) }) else { continue }
            covered.append(pair)
            let fork = RevisionFork(own: pair.own, other: pair.other)
            keep(.revisionForked(fork), &out)
            stored.append(fork)
        }
        return stored
    }

    /// A file's conflict needs each of her texts, also those of one run.
    private func isSameFork(_ one: Pair, _ other: Pair) -> Bool {
        guard one.other.sharesRun(with: other.other) else { return false }
        return isOfFile(one.own) ? one.own.id == other.own.id : one.own.sharesRun(with: other.own)
    }

    private func hasNotice(_ own: Save) -> Bool { own.isForkSeen || inbox.notices[own.id] != nil }

    /// Returns whether a save is that of a folder's file, whose watcher follows its own ancestry. A
    /// watcher that has not started yet announces no folder, so a file's hash counts too.
    private func isOfFile(_ save: Save) -> Bool {
        let id = "\(save.article)".utf8
        guard id.contains(UInt8(ascii: "/")) else { return false }
        if save.revision.isFileHash { return true }
        return [member, save.id.member].flatMap { log.replica.status(of: $0).folders ?? [] }
            .contains { id.starts(with: "\($0)/".utf8) }
    }
}

extension Revision {
    var isFileHash: Bool {
        let name = "\(name)"
        return name.utf8.count == NewsroomLimits.fileRevisionDigits && name.allSatisfy(\.isHexDigit)
    }
}
