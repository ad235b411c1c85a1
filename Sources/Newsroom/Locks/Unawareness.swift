internal import Replication

/// Claims that were made in ignorance of a holder who is here. They are no take-overs when they are
/// heard: a laptop that was alone for a morning may have claimed an article whose holder it took
/// for gone, or counted up its terms, while that holder was at work.
extension NewsroomState {
    /// Whether `winner`, which decides the article of the own claim `mine`, was made without
    /// knowing that this member holds it and was here all along. Then this member claims again,
    /// naming it. Under the policy `quorum` all that decides is established.
    ///
    /// Whoever was away yields, as ever, and so does everybody to a claim that a majority has
    /// acknowledged.
    func isUnaware(_ winner: Claim, of mine: Claim, _ contest: Contest) -> Bool {
        guard winner.term > mine.term, winner.term.next > winner.term,
            contest.deciding?.isEstablished == false,
            // Long enough to have heard of what happened while it heard nobody.
            detector.isVerified, canVouch, detector.hasListened(at: moment)
        else { return false }
        // A claim that names this one beside one of its own member's answers it in the same way.
        let isAnswer =
            winner.supersedes.contains(mine.id)
            && winner.supersedes.contains { $0.member == winner.member }
        // order-free: any of them
        let wasTaken = contest.contenders.values.contains {
            $0.claim.isTakeover && $0.claim.supersedes.contains(mine.id)
        }
        return !winner.isTakeover && !isAnswer && !wasTaken
    }

    func isHere(_ other: MemberID) -> Bool {
        other == member || !detector.hearsNobody && detector.peers[other]?.status == .here
    }
}
