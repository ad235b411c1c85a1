internal import Replication

/// What becomes of a claim after the horizon. Its age counts from its release, across restarts.
///
/// Time alone revives no claim (I16). Fred vanishes while he holds an article, and Ada takes it
/// over and releases it. Her note goes after seven days. Her release stays, because Fred's claim
/// would decide again without it.
extension ClaimLayer {
    /// Returns the claim that decides an article, without the details of an expired release. Its
    /// author may have been away ever since.
    public func lastClaim(of article: ArticleID) -> Claim? {
        guard let last = lockTable.contests[article]?.deciding?.claim else { return nil }
        return hasExpired(last) ? last.expired : last
    }

    /// Returns nil if the release that a hand-over describes has expired or is gone. Agents pass a
    /// person's note on, which must not make it last longer.
    func unexpired(_ handover: Handover, of article: ArticleID) -> Handover? {
        guard let origin = lockTable.claim(of: article, by: handover.from.member) else {
            return nil
        }
        return hasExpired(origin) ? nil : handover
    }

    package func hasExpired(_ claim: Claim) -> Bool {
        age(ofRelease: claim) > NewsroomLimits.horizon
    }

    /// Zero for a held claim, and if the time is unknown or in the future.
    func age(ofRelease claim: Claim) -> Span {
        guard let time = claim.releasedAt else { return .zero }
        return max(.zero, now.wall.lead(over: peers.localTime(time, of: claim.member)) ?? .zero)
    }

    /// Dates the releases that an older version has stored without a time.
    package func datingReleases(_ claims: [Claim], at time: WallTime, _ out: inout Outbox)
        -> [Claim]
    {
        claims.map { claim in
            guard !claim.isHeld, claim.releasedAt == nil else { return claim }
            let dated = claim.released(at: time)
            out.write([.ownClaim(dated, written: time)])
            return dated
        }
    }

    /// Releases this member's held claims after an absence beyond the horizon, and notifies the
    /// editor. Returns all claims.
    package mutating func expire(_ claims: [Claim], absentSince left: WallTime, _ out: inout Outbox)
        -> [Claim]
    {
        log.dropPastClaims()
        return claims.map { claim in
            guard claim.isHeld else { return claim }
            var released = claim.released(at: left)
            released.loss = Claim.Loss(reason: .expired, at: left, winnerSince: nil)
            out.write([.ownClaim(released, written: now.wall)])
            reportLoss(of: claim, to: nil, .expired, &out)
            return released
        }
    }

    /// This member's releases that are older than the horizon. There are none until a sync has
    /// shown the other members' claims.
    var oldReleases: [Claim] {
        let old = tombstones.released(before: moment - NewsroomLimits.horizon)
        guard !old.isEmpty else { return [] }
        guard peers.connectivity == .connected || !roster.hasPeers(of: member) else { return [] }
        return old.compactMap { lockTable.claim(of: $0, by: member) }
    }

    /// Returns whether deleting a release could let another claim decide, or repeat a gift.
    func isStillNeeded(_ release: Claim) -> Bool {
        let article = release.article
        // order-free: any of them
        let known = lockTable.contests[article]?.contenders.values.map(\.claim) ?? []
        let beatsHeldClaim = (known + log.dormantClaims(of: article)).contains {
            $0.isHeld && $0.term <= release.term
        }
        return beatsHeldClaim || lockTable.isGift(article, to: member)
    }
}
