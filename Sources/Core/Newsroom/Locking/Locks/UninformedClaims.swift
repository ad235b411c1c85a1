internal import Replication

/// Detects claims that were made without knowledge of a present holder. Such a claim is not a
/// take-over. For example, a laptop that was alone for a morning may have claimed an article, or
/// raised its term, believing that the holder was gone while the holder was still working.
extension LockLayer {
    /// Returns whether `winner`, which beats this member's claim `mine`, was made without knowing
    /// that this member held the article and was present throughout. If so, this member claims
    /// again and supersedes it. Never true under the `quorum` policy, where every deciding claim is
    /// established.
    ///
    /// A member that was away still withdraws, and every member withdraws for a claim that a
    /// majority has acknowledged.
    func isUnaware(_ winner: Claim, of mine: Claim, _ contest: Contest) -> Bool {
        let (isMineMarked, isWinnerMarked) = (mine.wasCutOff == true, winner.wasCutOff == true)
        let wasWinnerCutOff = isWinnerMarked && !isMineMarked && !needsMajority
        let stayedWinnerConnected = winner.isHeld && isMineMarked && !isWinnerMarked
        guard winner.term > mine.term || wasWinnerCutOff else { return false }
        guard !stayedWinnerConnected, winner.term.next > winner.term,
            contest.deciding?.isEstablished == false,
            // The node has listened long enough to learn what it missed while it heard nobody.
            peers.detector.isVerified, peers.isConnectedOrAlone,
            peers.detector.hasListened(at: moment)
        else { return false }
        let isAnswer = winner.answers(mine.id)
        // order-free: any of them
        let wasTaken = contest.contenders.values.contains {
            $0.claim.isTakeover && $0.claim.supersedes.contains(mine.id)
        }
        return !winner.isTakeover && !isAnswer && !wasTaken
    }

    /// Returns the holder to whom a claim that was made while cut off must yield, although it may
    /// still decide.
    ///
    /// Cy was cut off, and her stamp is lower than Ada's. When they meet, both claim again: Cy as
    /// the winner of the tie, and Ada because she stayed connected. Without this rule, that could
    /// repeat for ever.
    func connectedHolder(against mine: Claim, in contest: Contest) -> Claim? {
        guard mine.wasCutOff == true, !mine.isTakeover, !mine.isEstablished else { return nil }
        let first = mine.earliestOwnClaim
        // order-free: a minimum
        return contest.contenders.values.map(\.effective.claim).filter { rival in
            let named = rival.supersedes.filter { $0.member == member && $0 >= first }
            return rival.member != member && rival.isHeld && rival.wasCutOff != true
                && named.contains(where: rival.answers)
        }.min { $0.id < $1.id }
    }

    /// Removes the mark from this member's claims once no rival can be on its way.
    mutating func clearCutOffMarks(_ out: inout Outbox) {
        guard !markedArticles.isEmpty, peers.hasStayedConnected, !peers.isCloned(member) else {
            return
        }
        for article in markedArticles.sorted().prefix(NewsroomLimits.releasesAtOnce) {
            guard let contest = lockTable.contests[article],
                var mine = contest.contenders[member]?.claim
            else { continue }
            // order-free: any of them
            let hasRival = contest.contenders.values.contains {
                $0.claim.member != member && $0.claim.isHeld
                    && peers.detector.isHere($0.claim.member)
            }
            guard !hasRival else { continue }
            mine.wasCutOff = nil
            amend(mine, &out)
        }
    }

    private var markedArticles: Set<ArticleID> { lockTable.cutOff[member] ?? [] }
}

extension Claim {
    /// The earliest claim of its own member that it names, or else itself.
    var earliestOwnClaim: StampID { supersedes.filter { $0.member == member }.min() ?? id }

    /// Returns whether its claimant held the article all along, and claimed again against `rival`.
    func answers(_ rival: StampID) -> Bool {
        supersedes.contains(rival) && supersedes.contains { $0.member == member }
    }
}
