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
        guard winner.term > mine.term, winner.term.next > winner.term,
            contest.deciding?.isEstablished == false,
            // The node has listened long enough to learn what it missed while it heard nobody.
            peers.detector.isVerified, peers.isConnectedOrAlone,
            peers.detector.hasListened(at: moment)
        else { return false }
        // A winner that supersedes both `mine` and its own earlier claim has applied this same
        // rule.
        let isAnswer =
            winner.supersedes.contains(mine.id)
            && winner.supersedes.contains { $0.member == winner.member }
        // order-free: any of them
        let wasTaken = contest.contenders.values.contains {
            $0.claim.isTakeover && $0.claim.supersedes.contains(mine.id)
        }
        return !winner.isTakeover && !isAnswer && !wasTaken
    }
}
