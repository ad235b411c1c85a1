internal import Replication

/// The action that a holder or claimant takes after the claims of its article change. `mark` names
/// a rare case, for the simulator and the log.
package enum Settlement: Hashable, Sendable {
    /// Keep the claim unchanged.
    case keep
    /// Release the claim, and notify the editor of the winner, if there is one.
    case withdraw(to: Claim?, LossReason)
    /// The claim is still valid, but a rival claim conflicts with it. Claim again at a higher term.
    case claimAgain(naming: [StampID], mark: RareBranch? = nil)
}

/// What a node knows about one of its held claims, besides the claims of that article.
package struct HolderKnowledge: Hashable, Sendable {
    /// The node is synced, and has listened long enough to learn what it missed while it heard
    /// nobody.
    var isInformed = false
    /// The claim was made in this run, before the first sync with the deciding claim's author.
    var claimedBeforeMeetingDecider = false
    /// A member who has not acknowledged the claim has deleted releases with higher stamps.
    var mayHaveMissedRival = false
    /// Two machines run with this key. If both claimed again, they would chase each other.
    var isDuplicated = false
    /// A held rival has just become known. See ``Rivalries``.
    var isContested = false
    /// The claims that were released before this tenure began.
    var earlierReleases: Set<StampID> = []
}

extension ClaimLayer {
    /// Applies the lock rules to each changed article: withdraws, claims again or acknowledges.
    package mutating func settle(_ articles: some Sequence<ArticleID>, _ out: inout Outbox) {
        let acknowledges = !membership.isOutsider && !peers.duplicateWatch.isSilent
        for article in Set(articles).sorted() {
            settleClaim(of: article, &out)
            if acknowledges { rules.acknowledge(&self, article, &out) }
        }
    }

    /// Compares this member's held claim with its rivals, and does what the policy decides.
    private mutating func settleClaim(of article: ArticleID, _ out: inout Outbox) {
        guard let contest = lockTable.contests[article], let own = contest.contenders[member],
            own.claim.isHeld
        else {
            overlaps.end(article)
            return rivalries.end(article)
        }
        let mine = own.claim
        let wasContested = rivalries.contested.contains(article)
        updateContest(of: mine)
        // order-free: the rules use only minima and `contains` tests
        let contenders = contest.contenders.values.map(\.effective)
        switch rules.settle(own, contenders, knowledge(of: mine, in: contest)) {
        case .keep: if wasContested { establish([article], &out) }
        case .withdraw(let winner, let reason): return lose(mine, to: winner, reason, &out)
        case .claimAgain(let names, let mark):
            if let mark { node.mark(mark) }
            claimAgain(mine, naming: names, &out)
        }
        reportOverlaps(with: mine, &out)
    }

    private func knowledge(of mine: Claim, in contest: Contest) -> HolderKnowledge {
        let met = contest.deciding.flatMap { peers.firstSync(with: $0.claim.member) }
        let claimed = verification.claimTimes[mine.article]
        // order-free: builds a set
        let earlier = contest.contenders.values.filter { wasReleased($0.claim, before: mine) }
        return HolderKnowledge(
            isInformed: peers.detector.isVerified && peers.isConnectedOrAlone
                && peers.detector.hasListened(at: moment),
            claimedBeforeMeetingDecider: claimed.map { time in met.map { $0 > time } ?? true }
                ?? false,
            mayHaveMissedRival: mayHaveMissedRival(of: mine),
            isDuplicated: peers.isDuplicated(member),
            isContested: rivalries.contested.contains(mine.article),
            earlierReleases: Set(earlier.map(\.claim.id)))
    }
}
