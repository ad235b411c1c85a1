internal import Replication

/// What is kept of released claims, and what of them when they are forgotten: one stamp a member.
///
/// A tombstone has its article's term remembered, so that no older claim counts again. After the
/// horizon nobody is left who could make one count. A program that claims and releases article
/// after article leaves too many before that; then the oldest go that no other member's held claim
/// can meet, and their member says, and keeps, up to which stamp it has forgotten something. No
/// term is above its claim's stamp, so whoever claims next takes a term above that.
extension NewsroomState {
    /// Forgets released claims, spent wishes and what was promised of either: live entries are
    /// written again above them, then the presence raises the floor under which all is dead.
    mutating func collectTombstones(_ out: inout Outbox) {
        let isCrowded =
            lockTable.releases.count > lockTable.keeping.releases || lockTable.hasManyPromises
            || waitQueue.isCrowded
        let pause = isCrowded ? NewsroomLimits.crowdedPause : NewsroomLimits.collectPause
        guard lockTable.lastCollection.map({ moment - $0 >= pause }) ?? true else { return }
        // order-free: any of them
        let isOld = lockTable.releases.values.contains { moment - $0 > NewsroomLimits.horizon }
        guard isCrowded || isOld || waitQueue.isToCollect(at: moment) else { return }
        // order-free: a set comes out
        var dead = Set(
            lockTable.releases.filter {
                moment - $0.value > NewsroomLimits.horizon && !isGift($0.key)
            }.map(\.key))
        if isCrowded {
            lockTable.collect(at: moment)
            dead.formUnion(harmlessReleases)
        }
        let records = forgetPromises() + lockTable.forget(dead, of: member)
        // Others' terms may be anything; what is said of them is within what the clock says.
        if !records.isEmpty { clock.merge(lockTable.forgotten) }
        guard !records.isEmpty || waitQueue.isToCollect(at: moment) else { return }
        lockTable.collect(at: moment)
        let floor = version
        let live = ownClaims.filter { !dead.contains($0.article) }
        var batch = live.map { write(.claim($0), .claim($0.article), &out) }
        batch += writtenDevices(&out) + writtenStatus(&out)
        batch += rewriteLines(&out)
        rewriteActions(&out)
        let presence = Presence(
            base: version.next, floor: floor, forgotten: lockTable.forgotten, software: software)
        batch.append(write(.presence(presence), .presence, &out))
        publish(batch, recording: records, &out)
    }

    /// Whether this member has just written anew what is live: that is still on its way to others.
    package var isCollecting: Bool {
        lockTable.lastCollection.map { moment - $0 < NewsroomLimits.beaconPeriod * 2 } ?? false
    }

    /// The oldest released claims over the cap of which no other member's held claim is known, nor
    /// one that they took over from and that its member has not ended. Who has just started or was
    /// cut off does not know yet what the others hold, and waits while there is any room.
    private var harmlessReleases: [ArticleID] {
        let excess = lockTable.releases.count - lockTable.keeping.releases / 2
        let isInformed =
            !detector.hearsNobody && moment - detector.listeningSince >= NewsroomLimits.orphanGrace
            || roster.members.count == 1
        let isFull = lockTable.releases.count > lockTable.keeping.releases + NewsroomLimits.releases
        guard excess > 0, isInformed || isFull else { return [] }
        let heard = heardOfAll
        // order-free: sorted
        let oldest = lockTable.releases.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map(
            \.key)
        return Array(oldest.filter { isHarmless($0, heard) }.prefix(excess))
    }

    private func isHarmless(_ article: ArticleID, _ heard: [MemberID: LamportStamp]) -> Bool {
        guard waitQueue.lines[article] == nil, waitQueue.vacancies[article] == nil,
            let contenders = lockTable.contests[article]?.contenders,
            let mine = contenders[member]?.claim
        else { return false }
        // order-free: all of them
        return !isGift(article) && contenders.values.allSatisfy { !$0.claim.isHeld }
            && mine.supersedes.allSatisfy { named in
                named.member == member
                    || QuorumPolicy.isEnded(named, contenders) { heard[$0] ?? .zero }
            }
    }

    /// Whether another member's release still leaves the article to this one. Were the claim
    /// forgotten that answered it, this member would take the article again.
    private func isGift(_ article: ArticleID) -> Bool {
        // order-free: any of them
        lockTable.contests[article]?.contenders.contains { giver, contender in
            giver != member && contender.claim.offer?.member == member
        } ?? false
    }

    var heardOfAll: [MemberID: LamportStamp] {
        var heard: [MemberID: LamportStamp] = [:]
        for other in replica.namespaces.keys.sorted() { heard[other] = heardUpTo(other) }
        return heard
    }

    /// Forgets what was promised of articles of which no claim is left, where that is much. After a
    /// restart promises are known before the claims: each must have been ended by its owner's word.
    private mutating func forgetPromises() -> [Record] {
        // An ack may be on its way to the disk with its promise.
        guard lockTable.hasManyPromises, gate.hasWrittenOwnWord else { return [] }
        let (roster, heard) = (roster, heardOfAll)
        return lockTable.forgetPromises {
            !roster.includes($0.member) || $0.lamport <= heard[$0.member] ?? .zero
        }
    }

    /// The highest term that any member may have forgotten of any article.
    var forgottenTerm: Term {
        // order-free: a maximum
        let others = replica.namespaces.values.compactMap(\.current).map(Self.forgotten)
        return Term(clamping: max(lockTable.forgotten, others.max() ?? .zero).value)
    }

    private static func forgotten(
        by log: InstanceLog<EntryKey, NewsroomPayload>
    ) -> LamportStamp {
        log.entries[.presence]?.payload.presence?.forgotten ?? .zero
    }

    /// Whether another member may have had this member's article and forgotten it, without ever
    /// having heard of this claim: that counts as a rival whose token was higher. Under the policy
    /// `advisory` a majority that has acknowledged the claim need not have met that rival. Of what
    /// an earlier run established it is not known any more who else has acknowledged it.
    func mayHaveMissedRival(of mine: Claim) -> Bool {
        let isEstablished = lockTable.contests[mine.article]?.lock?.isEstablished ?? true
        let voters = lockTable.voters(for: mine) ?? []
        let isOfEarlierRun =
            mine.id.lamport <= instance.start && voters.count <= roster.members.count / 2
        let isSettled = isEstablished && (needsMajority || isOfEarlierRun)
        guard mine.id.lamport < .max, !isSettled else { return false }
        // order-free: any of them
        return replica.namespaces.contains { other, namespace in
            other != member && !voters.contains(other)
                && namespace.current.map(Self.forgotten) ?? .zero >= mine.id.lamport
        }
    }
}

/// How much is kept of what is over; less in the simulator, which has no week's time.
package struct Keeping: Hashable, Sendable {
    /// Released claims within the horizon.
    package var releases = NewsroomLimits.releases
    /// Articles of which something was promised and no claim is left.
    package var promises = NewsroomLimits.promisedArticles

    package init() {}

    /// Next to nothing: for tests.
    package static let little: Keeping = {
        var keeping = Keeping()
        (keeping.releases, keeping.promises) = (0, 0)
        return keeping
    }()
}
