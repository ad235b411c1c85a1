internal import Replication

/// The `advisory` policy, which never waits for peers and picks a holder in any partition.
/// See Protocol.md, Advisory policy.
public enum AdvisoryPolicy {
    /// Returns the deciding claim, given one claim per member. The highest term wins, then an
    /// established claim, then the lowest Lamport stamp, then the lowest member id.
    public static func deciding(_ contenders: some Sequence<Contender>) -> Contender? {
        contenders.min { first, second in
            if first.claim.term != second.claim.term { return first.claim.term > second.claim.term }
            if first.isEstablished != second.isEstablished { return first.isEstablished }
            return first.claim.id < second.claim.id
        }
    }

    /// Returns what the owner of a held claim must do. The first case that applies decides.
    ///
    /// - Parameter contenders: each member's claim as it counts for the lock, `own` included.
    package static func settle(
        _ own: Contender, among contenders: [Contender], knowing node: HolderKnowledge
    ) -> Settlement {
        let mine = own.claim
        guard let decider = deciding(contenders) else { return .keep }
        let winner = decider.claim
        let rivals = contenders.map(\.claim).filter { $0.member != mine.member }

        // Ended. Bo took Fred's lock over during Fred's holiday, and has left the newsroom.
        if own.isEnded { return .withdraw(to: nil, .ended) }

        // Answered. Cy claimed while cut off, with a lower stamp than Ada's. When they meet, both
        // claim again: Cy as the winner of the tie, and Ada because she stayed connected. Cy
        // yields, or that could repeat for ever.
        if let holder = connectedHolder(answering: mine, among: rivals) {
            return .withdraw(to: holder, .tie, mark: .cutOffClaimYields)
        }

        if winner.id == mine.id {
            // Threatened. Ada has won a tie with the stamp 41, but Grace's token is 43. A store
            // that has seen 43 would refuse Ada's saves.
            if rivals.contains(where: { threatens($0, mine) }) {
                guard !node.isCloned else { return .keep }
                return .claimAgain(naming: [mine.id], mark: .tieWinnerRenews)
            }
            // Forgotten. While Ada was cut off, Grace may have held the article with a higher
            // token, and has deleted her release since.
            if node.mayHaveMissedRival {
                return .claimAgain(naming: [mine.id], mark: .forgottenRivalOutranked)
            }
            return .keep
        }

        // At the highest term, no new claim can beat the winner.
        let lost = Settlement.withdraw(to: winner, reason(mine, lostTo: winner))
        guard winner.term.next > winner.term else { return lost }
        let both = [mine.id, winner.id]
        let isNamed = rivals.contains { $0.supersedes.contains(mine.id) }

        // Unaware. Cy's laptop was alone for a morning, and claimed the article in the belief that
        // Ada had gone. Ada was at work throughout, and keeps it.
        if node.isInformed, isUnaware(decider, of: mine, among: contenders) {
            let mark: RareBranch =
                winner.isHeld ? .uninformedWinnerSuperseded : .missedTenureSuperseded
            return .claimAgain(naming: both, mark: mark)
        }

        // Missed. Grace held and released the article in the evening, when Ada had left. Ada claims
        // it in the morning, before Grace arrives. Nobody else wants it, so she keeps it.
        let isFinished = !winner.isHeld && winner.offer == nil
        if isFinished, !isNamed, node.claimedBeforeMeetingDecider, !node.isCloned {
            return .claimAgain(naming: both, mark: .missedTenureSuperseded)
        }

        // Revived. Cy claimed offline, without knowing of Fred's higher term. A departure has ended
        // Fred's claim, and Cy does not lose to a claim that nobody holds.
        if decider.isEnded, !isNamed { return .claimAgain(naming: both) }

        // Beaten. Grace has taken the article over, won a tie, or claimed while Ada was away.
        return lost
    }

    /// Returns the connected holder who has claimed again against a claim that was made cut off.
    private static func connectedHolder(answering mine: Claim, among rivals: [Claim]) -> Claim? {
        guard mine.wasCutOff == true, !mine.isTakeover, !mine.isEstablished else { return nil }
        let first = mine.earliestOwnClaim
        return rivals.filter { rival in
            let named = rival.supersedes.filter { $0.member == mine.member && $0 >= first }
            return rival.isHeld && rival.wasCutOff != true && named.contains(where: rival.answers)
        }.min { $0.id < $1.id }
    }

    /// Returns whether a beaten rival has the winner's term, or a token that is not lower. Once the
    /// term or stamp is at its maximum, claiming again cannot raise it and would repeat for ever.
    private static func threatens(_ rival: Claim, _ mine: Claim) -> Bool {
        let stampCanRise = mine.id.lamport < .max
        let termCanRise = mine.term.next > mine.term
        if rival.term == mine.term { return termCanRise || stampCanRise }
        return stampCanRise && rival.id.lamport >= mine.id.lamport
            && !mine.supersedes.contains(rival.id)
    }

    /// Returns whether the deciding claim was made without knowing that `mine` was held.
    /// A take-over knew, and a claim that a majority has acknowledged wins in any case.
    private static func isUnaware(
        _ decider: Contender, of mine: Claim, among contenders: [Contender]
    ) -> Bool {
        let winner = decider.claim
        let (isMineMarked, isWinnerMarked) = (mine.wasCutOff == true, winner.wasCutOff == true)
        let wasWinnerCutOff = isWinnerMarked && !isMineMarked
        let stayedWinnerConnected = winner.isHeld && isMineMarked && !isWinnerMarked
        guard winner.term > mine.term || wasWinnerCutOff else { return false }
        guard !stayedWinnerConnected, !decider.isEstablished else { return false }
        let wasTaken = contenders.contains {
            $0.claim.isTakeover && $0.claim.supersedes.contains(mine.id)
        }
        return !winner.isTakeover && !winner.answers(mine.id) && !wasTaken
    }

    private static func reason(_ mine: Claim, lostTo winner: Claim) -> LossReason {
        // A winner that also supersedes its own earlier claim held the article all along.
        let isOlder = winner.supersedes.contains { $0.member == winner.member }
        if winner.supersedes.contains(mine.id) { return isOlder ? .tie : .takenOver }
        // The winner of a tie may claim again before the loser has heard of its first claim.
        let hasWonTie = isOlder && winner.term == mine.term.next
        return winner.term == mine.term || hasWonTie ? .tie : .away
    }
}

extension Claim {
    /// The earliest claim of its own member that it names, or else itself.
    var earliestOwnClaim: StampID { supersedes.filter { $0.member == member }.min() ?? id }

    /// Returns whether its claimant held the article all along, and claimed again against `rival`.
    func answers(_ rival: StampID) -> Bool {
        supersedes.contains(rival) && supersedes.contains { $0.member == member }
    }
}
