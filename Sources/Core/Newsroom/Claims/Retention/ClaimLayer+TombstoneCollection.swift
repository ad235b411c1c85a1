package import Replication

/// Garbage collection of released claims (tombstones). Only one stamp per member remains of them.
///
/// A tombstone preserves its article's term, so that no older claim can decide again. It goes
/// after the horizon, unless it still beats a held claim. A program that releases many articles
/// can exceed the tombstone limit sooner. The oldest tombstones that cannot conflict with another
/// member's held claim are then deleted, and their member publishes and persists the highest stamp
/// that it has forgotten. No term exceeds its claim's stamp, so the next claimant chooses a term
/// above that stamp.
extension ClaimLayer {
    /// Takes the next step of deleting released claims and the related promises, if one is due.
    /// Live claims are rewritten at new versions, and a higher floor then invalidates all entries
    /// below it. With many claims, that takes several ticks.
    package mutating func collectReleases(beside others: some OtherEntries, _ out: inout Outbox)
        -> CollectionStep?
    {
        let begun = tombstones.collection(of: node.instance)
        guard var plan = begun ?? dueCollection(beside: others, &out) else { return nil }
        // An article may have been claimed since the collection began.
        var live: [Claim] = []
        let room = isAlmostOutOfEntries ? Int.max : NewsroomLimits.claimsRewrittenAtOnce
        while live.count < room, let article = plan.live.popFirst() {
            if let claim = ownClaim(of: article, upTo: plan.floor) { live.append(claim) }
        }
        tombstones.recordCollection(at: moment, remaining: plan.live.isEmpty ? nil : plan)
        var dead: Set<ArticleID> = []
        for article in plan.live.isEmpty ? plan.dead : [] {
            guard let release = ownClaim(of: article, upTo: plan.floor) else { continue }
            if isStillNeeded(release) { live.append(release) } else { dead.insert(article) }
        }
        let records = forgetReleases(of: dead.sorted())
        // Other members' terms are arbitrary, and the published stamp must not exceed the clock.
        node.clock.merge(promises.forgotten)
        let batch = live.map { write(plan.expiring.contains($0.article) ? $0.expired : $0, &out) }
        return CollectionStep(
            entries: batch, records: records, floor: plan.live.isEmpty ? plan.floor : nil)
    }

    private mutating func forgetReleases(of articles: [ArticleID]) -> [Record] {
        guard !articles.isEmpty else { return [] }
        for article in articles {
            tombstones.remove(article)
            if let mine = lockTable.claim(of: article, by: member) {
                promises.raiseForgottenStamp(mine.id, mine.term)
            }
        }
        return [.forgotten(promises.forgotten)] + articles.map { .forgetOwnClaim($0) }
    }

    /// Whether too many articles without claims still have promises.
    private var hasManyPromises: Bool {
        promises.byArticle.count - lockTable.contests.count > tombstones.limits.promises
    }

    private func ownClaim(of article: ArticleID, upTo floor: Version) -> Claim? {
        guard let entry = log.replica.entry(member, .claim(article)), entry.version <= floor,
            case .claim(let claim) = entry.payload.body
        else { return nil }
        return claim
    }

    /// Whether new claims would use up this member's entries before a collection in parts ends.
    private var isAlmostOutOfEntries: Bool {
        let count = log.replica.namespaces[member]?.current?.count ?? 0
        return count + NewsroomLimits.claimsRewrittenFreely >= ReplicationLimits.entriesPerMember
    }

    /// Plans a collection if one is due, and deletes the promises that can go.
    private mutating func dueCollection(beside others: some OtherEntries, _ out: inout Outbox)
        -> CollectionPlan?
    {
        let isCrowded = hasTooManyReleases || hasManyPromises || others.isCrowded
        let pause = isCrowded ? NewsroomLimits.crowdedPause : NewsroomLimits.collectPause
        guard !tombstones.wereCollected(within: pause, at: moment) else { return nil }
        let old = oldReleases
        var dead = Set(old.filter { !isStillNeeded($0) }.map(\.article))
        let expiring = Set(old.filter { $0 != $0.expired }.map(\.article))
        let mustRewrite = !expiring.isEmpty || others.needsCollection(at: moment)
        guard isCrowded || mustRewrite || !dead.isEmpty else { return nil }
        if isCrowded {
            tombstones.recordCollection(at: moment)
            dead.formUnion(collectableReleases(beside: others))
        }
        let records = forgetPromises()
        guard !records.isEmpty || !dead.isEmpty || mustRewrite else { return nil }
        out.write(records)
        let live = ownClaims.map(\.article).filter { !dead.contains($0) }
        return CollectionPlan(
            instance: node.instance, floor: log.version, live: live[...],
            dead: dead.sorted(), expiring: expiring)
    }

    /// Whether the number of tombstones calls for a collection.
    ///
    /// A collection signs every held claim again. While there are many, as during `release --all`,
    /// it therefore waits until the member's namespace is nearly full.
    private var hasTooManyReleases: Bool {
        guard tombstones.count > tombstones.limits.releases,
            let own = log.replica.namespaces[member]?.current
        else { return false }
        guard own.count < NewsroomLimits.nearlyFullNamespace else { return true }
        return heldArticles.count <= NewsroomLimits.claimsRewrittenFreely
    }

    /// Whether this member has just rewritten its live entries, which may still be propagating.
    package var isCollecting: Bool {
        tombstones.wereCollected(within: NewsroomLimits.beaconPeriod * 2, at: moment)
    }

    /// The oldest tombstones over the limit that are safe to delete: the article has no known held
    /// claim, and every claim that the tombstone superseded has been ended by its owner. A node
    /// that has just started or was cut off does not know the others' claims yet, so it waits as
    /// long as it has room.
    private func collectableReleases(beside others: some OtherEntries) -> [ArticleID] {
        let excess = tombstones.count - tombstones.limits.releases / 2
        let isInformed =
            !peers.detector.hearsNobody
            && moment - peers.detector.listeningSince >= NewsroomLimits.orphanGrace
            || !roster.hasPeers(of: member)
        let isFull =
            tombstones.count > tombstones.limits.releases + NewsroomLimits.releases
        guard excess > 0, isInformed || isFull else { return [] }
        let heard = log.syncedStamps
        let oldest = tombstones.oldestFirst
        return Array(
            oldest.filter { !others.refers(to: $0) && isSafeToCollect($0, heard) }.prefix(excess))
    }

    private func isSafeToCollect(_ article: ArticleID, _ heard: [MemberID: LamportStamp]) -> Bool {
        guard let contenders = lockTable.contests[article]?.contenders,
            let mine = contenders[member]?.claim
        else { return false }
        return !isStillNeeded(mine)
            && contenders.values.allSatisfy { !$0.claim.isHeld }
            && mine.supersedes.allSatisfy { named in
                named.member == member
                    || QuorumPolicy.isEnded(named, contenders) { heard[$0] ?? .zero }
            }
    }

    /// Deletes the promises for articles without claims, once there are too many. After a restart,
    /// promises are known before claims, so each promised claim must have been ended by its owner.
    private mutating func forgetPromises() -> [Record] {
        // An ack may still be waiting for its promise to be persisted.
        guard hasManyPromises, log.gate.areOwnClaimsDurable else { return [] }
        let roster = roster
        let heard = log.syncedStamps
        return promises.forget(outside: lockTable) {
            !roster.includes($0.member) || $0.lamport <= heard[$0.member] ?? .zero
        }
    }

    /// The highest term that any member may have forgotten for any article.
    var forgottenTerm: Term {
        // order-free: a maximum
        let others = log.replica.namespaces.values.compactMap(\.current?.forgotten)
        return Term(clamping: max(promises.forgotten, others.max() ?? .zero).value)
    }

    /// Returns whether another member may have held this article and deleted its tombstone without
    /// ever seeing `mine`. That counts as a rival with a higher token.
    ///
    /// Under the `advisory` policy, the majority that acknowledged the claim may not have seen that
    /// rival. For a claim established in an earlier run, the acknowledging members are unknown.
    func mayHaveMissedRival(of mine: Claim) -> Bool {
        let isEstablished = lockTable.contests[mine.article]?.lock?.isEstablished ?? true
        let voters = advisoryAcks.voters(for: mine) ?? []
        let isOfEarlierRun =
            mine.id.lamport <= node.instance.start && !roster.isMajority(voters)
        let isSettled = isEstablished && (needsMajority || isOfEarlierRun)
        guard mine.id.lamport < .max, !isSettled else { return false }
        return log.replica.namespaces.contains { other, namespace in
            other != member && !voters.contains(other)
                && namespace.current?.forgotten ?? .zero >= mine.id.lamport
        }
    }
}

/// The entries that share a member's log, and so its floor, with the claims.
package protocol OtherEntries {
    /// Whether so many are obsolete that a collection is urgent.
    var isCrowded: Bool { get }
    func needsCollection(at moment: Moment) -> Bool
    /// Returns whether they depend on the last release of an article.
    func refers(to article: ArticleID) -> Bool
}

/// What one step of a collection has written. The caller publishes it.
package struct CollectionStep {
    package let entries: [NewsroomEntry]
    package let records: [Record]
    /// In the last step, the floor to publish once all other live entries are rewritten.
    package let floor: Version?
}

extension InstanceLog<EntryKey, NewsroomPayload> {
    /// The highest stamp or term of any claim that the instance's member has deleted.
    fileprivate var forgotten: LamportStamp {
        entries[.presence]?.payload.presence?.forgotten ?? .zero
    }
}
