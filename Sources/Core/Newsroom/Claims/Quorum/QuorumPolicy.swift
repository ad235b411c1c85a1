public import Replication

/// A voter's decision on a request to acknowledge a claim.
public enum AckDecision: Hashable, Sendable {
    /// The voter may promise and acknowledge the claim.
    case acknowledge
    /// The voter must refuse, for these reasons.
    case refuse(VoteConflicts)
}

/// The `quorum` policy: a claim counts only with the acks of a majority, and acks are promises. In
/// the terms of Lamport's "Paxos Made Simple" (2001), a term is a ballot, the promise is the
/// acceptor's, and superseding a claim replaces proposing its value again. See Protocol.md,
/// Quorum policy.
///
/// Any two majorities share a member, and a member acknowledges one claim per term, so at most one
/// claim per term is certified. Majorities are counted among the voters, and only a majority of the
/// previous voters can change them (`VoterChain`).
public enum QuorumPolicy {
    /// Returns the certified claim of the highest term, held or released. Pending claims never
    /// count.
    public static func deciding(_ contenders: some Sequence<Contender>) -> Contender? {
        AdvisoryPolicy.deciding(contenders.compactMap(certified))
    }

    /// Returns what the owner of a held claim, pending or certified, must do.
    ///
    /// - Parameter contenders: each member's claim as it counts for the lock, `own` included.
    package static func settle(
        _ own: Contender, among contenders: [Contender], knowing node: HolderKnowledge
    ) -> Settlement {
        let mine = own.claim
        if own.isEnded { return .withdraw(to: nil, .ended) }
        // A pending claim's target may turn out to be an orphan with unsaved changes.
        if isPending(own), !mine.isTakeover, let lock = deciding(contenders)?.claim, lock.isHeld,
            lock.isUnsaved
        {
            return .withdraw(to: lock, .outvoted)
        }
        switch rank(own, among: contenders) {
        case .keep where node.mayHaveMissedRival:
            return .claimAgain(naming: [mine.id], mark: .forgottenRivalOutranked)
        case .claimAgain where node.isDuplicated: return .keep
        case let settlement: return settlement
        }
    }

    /// Settles a claim by the terms and certificates alone.
    private static func rank(_ own: Contender, among contenders: [Contender]) -> Settlement {
        let mine = own.claim
        let decider = deciding(contenders)?.claim
        if own.isEstablished {
            guard let decider, decider.id != mine.id, decider.term >= mine.term else {
                return .keep
            }
            // Two certificates for one term mean that a voter's key was copied. One holder
            // withdraws, so that its editor does not keep a lock that all other nodes assign to the
            // rival.
            if decider.term == mine.term { return .withdraw(to: decider, .tie) }
            return .withdraw(to: decider, decider.tookOver(from: mine) ? .takenOver : .away)
        }
        if let decider {
            let isUnnamed = decider.isHeld && !mine.supersedes.contains(decider.id)
            if isUnnamed || decider.term >= mine.term { return .withdraw(to: decider, .outvoted) }
        }
        let rivals = contenders.filter { $0.claim.member != mine.member }
        let winner = rivals.filter { isPending($0) && takesPrecedence($0.claim, mine) }
            .min { takesPrecedence($0.claim, $1.claim) }
        if let winner { return .withdraw(to: winner.claim, .outvoted) }
        // The votes for this term may be split so that nobody wins it, so move to the next term. At
        // the maximum term there is no next one.
        guard mine.term.next > mine.term, rivals.contains(where: { $0.claim.term == mine.term })
        else { return .keep }
        // The new claim need not supersede `mine`, because a pending claim never counted.
        return .claimAgain(naming: mine.supersedes)
    }

    /// Decides whether a voter with these promises may acknowledge `claim`.
    ///
    /// - Parameters:
    ///   - configuration: the voter configuration. Its open claims bind the voter like its own
    ///     promises.
    ///   - promises: the voter's promises for the article, by term.
    ///   - forgotten: the highest stamp or term that the voter has forgotten. If no promise
    ///     remains, the forgotten ones may have been for this article.
    ///   - contenders: each member's newest claim known to the voter.
    ///   - heardUpTo: the stamp up to which the voter has all of a member's writes; `max` for a
    ///     former member.
    ///   - isHere: whether the voter currently hears a member. A claim that is not a take-over
    ///     supersedes a holder only because its claimant believed the holder was gone.
    public static func judge(
        _ claim: Claim, under configuration: Configuration, promises: [Term: StampID],
        forgotten: LamportStamp = .zero, contenders: [MemberID: Contender],
        heardUpTo: (MemberID) -> LamportStamp,
        isHere: (MemberID) -> Bool = { _ in false }
    ) -> AckDecision {
        let outranksNot = promises.contains { term, promised in
            promised != claim.id && (term >= claim.term || promised.lamport >= claim.id.lamport)
        }
        let isForgotten =
            promises.isEmpty
            && (claim.term.number <= forgotten.value || claim.id.lamport <= forgotten)
        let decider = deciding(contenders.values)?.claim
        let isDecided = decider.map { $0.id != claim.id && $0.term >= claim.term } ?? false
        func isInTheWay(_ other: StampID) -> Bool {
            other.member != claim.member && !claim.supersedes.contains(other)
        }
        // order-free: the result is a set
        let holders = contenders.values.filter { $0.isEstablished && $0.claim.isHeld }
        var blocking = Set(
            holders.map(\.claim.id).filter {
                isInTheWay($0)
                    || $0.member != claim.member && !claim.isTakeover && isHere($0.member)
            })
        for promised in promises.values + configuration.open(for: claim.article)
        where isInTheWay(promised) && !isEnded(promised, contenders, heardUpTo) {
            blocking.insert(promised)
        }
        let isOutranked =
            outranksNot || isForgotten || isDecided || !configuration.isAboveFloor(claim)
        guard isOutranked || !blocking.isEmpty else { return .acknowledge }
        return .refuse(VoteConflicts(claims: blocking.sorted(), isOutranked: isOutranked))
    }

    /// Returns the held claims without a certificate, in order of precedence.
    static func pending(_ contenders: [Contender]) -> [Claim] {
        contenders.filter(isPending).map(\.claim).sorted(by: takesPrecedence)
    }

    /// Returns a contender's certified claim: the claim itself or its past claim.
    static func certified(_ contender: Contender) -> Contender? {
        if contender.isEstablished { return contender }
        guard contender.isPastEstablished else { return nil }
        return Contender(claim: contender.claim.certified, isEstablished: true)
    }

    /// Returns whether `first` takes precedence among pending claims: the higher term wins, then
    /// the lower id.
    public static func takesPrecedence(_ first: Claim, _ second: Claim) -> Bool {
        first.term != second.term ? first.term > second.term : first.id < second.id
    }

    /// Returns whether a contender's claim is held but not certified.
    public static func isPending(_ contender: Contender) -> Bool {
        contender.claim.isHeld && !contender.isEstablished
    }

    /// Returns whether a promised claim's owner has released it or replaced it with a later claim.
    /// An older or missing claim proves nothing unless this node has all of the owner's writes up
    /// to that stamp: a restarted voter knows its promises before it has synced the others' claims.
    static func isEnded(
        _ promised: StampID, _ contenders: [MemberID: Contender],
        _ heardUpTo: (MemberID) -> LamportStamp
    ) -> Bool {
        if let newest = contenders[promised.member]?.claim {
            if newest.id == promised { return !newest.isHeld }
            if newest.id.lamport > promised.lamport { return true }
        }
        return heardUpTo(promised.member) >= promised.lamport
    }
}
