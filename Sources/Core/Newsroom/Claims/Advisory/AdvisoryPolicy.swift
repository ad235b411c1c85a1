internal import Replication

/// The `advisory` policy, which never waits for peers and picks a holder in any partition.
/// See Protocol.md, Advisory policy.
public enum AdvisoryPolicy {
    /// Returns the deciding claim, given one claim per member. The highest term wins, then an
    /// established claim, then the lowest Lamport stamp, then the lowest member id.
    public static func deciding(_ contenders: some Sequence<Contender>) -> Contender? {
        contenders.min(by: outranks)
    }

    static func outranks(_ first: Contender, _ second: Contender) -> Bool {
        if first.claim.term != second.claim.term { return first.claim.term > second.claim.term }
        if first.isEstablished != second.isEstablished { return first.isEstablished }
        return first.claim.id < second.claim.id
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

        if winner.id == mine.id { return defend(mine, against: rivals, knowing: node) }

        // At the highest term, no new claim can beat the winner.
        let lost = Settlement.withdraw(to: winner, reason(mine, lostTo: winner))
        guard winner.term.next > winner.term else { return lost }
        let passers = rivals.filter { $0.hasPassed(mine) }
        let wasTaken = passers.contains(where: \.isTakeover)

        // Vacant. Cy claimed offline, without knowing of Fred's higher term. A departure has ended
        // Fred's claim, and Cy does not lose to a claim that nobody holds.
        let isNamed = rivals.contains { $0.supersedes.contains(mine.id) }
        if decider.isEnded, passers.isEmpty, !isNamed {
            return .claimAgain(naming: [mine.id, winner.id])
        }
        guard !node.isDuplicated else { return lost }

        // Vacant. Grace released the article in the evening, when Ada had left. Ada claims it in
        // the morning, before Grace arrives. Nobody else wants it, so she keeps it.
        if !winner.isHeld, winner.offer == nil, passers.isEmpty {
            let releases = contenders.filter { !$0.claim.isHeld && outranks($0, own) }
            let areHarmless = releases.allSatisfy { isHarmless($0.claim, to: mine, knowing: node) }
            if areHarmless || node.claimedBeforeMeetingDecider {
                return renew(mine, against: winner, .vacantArticleKept)
            }
        }

        // The rules below need the rival's tenure. Renewals against a claim without one could
        // go on for ever.
        if winner.isHeld, winner.tenure == nil { return lost }

        // Successor. Bo took the article over from Ada. Before she learned that, she renewed her
        // claim against Cy, and so has the higher term. Bo keeps it.
        let isRightful = mine.isTakeover || mine.origin.established != nil
        if mine.hasPassed(winner), isRightful, !wasTaken {
            return renew(mine, against: winner, .successorRenews)
        }

        // Senior. Cy's laptop was out of reach, and claimed the article in the belief that it was
        // free, or that Ada had gone. Ada was at work throughout, and keeps it.
        if !winner.isTakeover, !wasTaken,
            isSenior(mine, to: winner, isPassed: !passers.isEmpty, knowing: node)
        {
            return renew(mine, against: winner, .seniorRenews)
        }

        // Beaten. Grace has taken the article over, won a tie, or claimed while Ada was away.
        return lost
    }

    /// Settles a claim that decides its article.
    private static func defend(
        _ mine: Claim, against rivals: [Claim], knowing node: HolderKnowledge
    )
        -> Settlement
    {
        // The rival withdraws, or shows a better standing. If both renewed, both could lose.
        guard !node.isContested else { return .keep }
        // Ada has won a tie with the stamp 41, but Grace's token is 43. A store that has seen 43
        // would refuse Ada's saves.
        if rivals.contains(where: { threatens($0, mine) }) {
            return node.isDuplicated
                ? .keep : .claimAgain(naming: [mine.id], mark: .tieWinnerRenews)
        }
        // While Ada was cut off, Grace may have held the article with a higher token, and has
        // deleted her release since.
        guard node.mayHaveMissedRival else { return .keep }
        return .claimAgain(naming: [mine.id], mark: .forgottenRivalOutranked)
    }

    /// A release is not named: a rival that knows no tenures would take that for an answer, and
    /// both editors could withdraw.
    private static func renew(_ mine: Claim, against winner: Claim, _ mark: RareBranch)
        -> Settlement
    {
        .claimAgain(naming: winner.isHeld ? [mine.id, winner.id] : [mine.id], mark: mark)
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

    /// Returns whether nobody can have saved under a release after `mine` began. An editor who was
    /// cut off was permitted no save, and may have begun from an old text.
    private static func isHarmless(_ release: Claim, to mine: Claim, knowing node: HolderKnowledge)
        -> Bool
    {
        if release.wasMadeCutOff, !release.reportsOwnSave { return true }
        return !mine.wasMadeCutOff && node.earlierReleases.contains(release.id)
    }

    private static func isSenior(
        _ mine: Claim, to winner: Claim, isPassed: Bool, knowing node: HolderKnowledge
    ) -> Bool {
        guard mine.standing < winner.standing else { return false }
        guard winner.origin.term > mine.origin.term else { return true }
        // A later tenure knew more. It yields only to a holder who has not been away.
        guard winner.origin.established == nil, !winner.answers(mine.id) else { return false }
        let onlyWinnerWasCutOff = winner.wasMadeCutOff && !mine.wasMadeCutOff && !isPassed
        return node.isInformed || onlyWinnerWasCutOff
    }

    private static func reason(_ mine: Claim, lostTo winner: Claim) -> LossReason {
        if winner.tookOver(from: mine) { return .takenOver }
        if winner.hasPassed(mine) { return .away }
        let cameLater = winner.origin.term > mine.origin.term && winner.began >= mine.began
        return cameLater ? .away : .tie
    }
}

extension Claim {
    var wasMadeCutOff: Bool { wasCutOff == true }

    /// The rank of its tenure, which no renewal changes. The lower value is the better one.
    fileprivate var standing: (established: UInt64, mark: Int, term: Term, first: StampID) {
        (origin.established?.number ?? .max, wasMadeCutOff ? 1 : 0, origin.term, firstID)
    }
}
