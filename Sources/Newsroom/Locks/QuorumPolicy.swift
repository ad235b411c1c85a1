public import Replication

/// What a member says to a request to acknowledge a claim.
public enum Judgement: Hashable, Sendable {
    /// It may promise the claim and acknowledge it.
    case acknowledge
    /// It may not, for this.
    case refuse(Obstacles)
}

/// What stands in the way of a claim.
public struct Obstacles: Hashable, Sendable, Codable {
    /// The claims that may be certified and that the claim does not name, by id.
    public let claims: [StampID]
    /// The claim's term or stamp is not above all that was promised: only a fresh claim helps.
    public let isOutranked: Bool

    /// Obstacles by their parts.
    public init(claims: [StampID], isOutranked: Bool) {
        self.claims = claims
        self.isOutranked = isOutranked
    }
}

/// The `quorum` policy: a claim counts only with the acks of a majority, and acks are promises. In
/// the terms of Lamport's "Paxos Made Simple" (2001), a term is a ballot, the promise is the
/// acceptor's, and naming a claim replaces proposing its value again.
/// See Architecture.md, Quorum policy.
///
/// Two majorities share a member, and a member acknowledges one claim a term: so one claim a term
/// is certified. Majorities are of the voters, whom only a majority of the voters before can change
/// (`VoterChain`).
public enum QuorumPolicy {
    /// The certified claim of the highest term, held or released. Pending claims never count.
    public static func deciding(_ contenders: some Sequence<Contender>) -> Contender? {
        AdvisoryPolicy.deciding(contenders.compactMap(certified))
    }

    /// What the owner of the held claim `mine`, pending or certified, does in view of all.
    public static func settle(
        _ mine: Claim, among contenders: some Sequence<Contender>
    ) -> Settlement {
        let decider = deciding(contenders)?.claim
        if contenders.contains(where: { $0.claim.id == mine.id && $0.isEstablished }) {
            guard let decider, decider.id != mine.id, decider.term >= mine.term else {
                return .keep
            }
            // Two certificates of one term: a voter's key is in two places. Neither editor is to
            // believe for ever that it holds what everybody else shows otherwise.
            if decider.term == mine.term { return .withdraw(to: decider, .tie) }
            let isNamed = decider.supersedes.contains(mine.id)
            return .withdraw(to: decider, isNamed ? .takenOver : .away)
        }
        if let decider {
            let isUnnamed = decider.isHeld && !mine.supersedes.contains(decider.id)
            if isUnnamed || decider.term >= mine.term { return .withdraw(to: decider, .outvoted) }
        }
        let rivals = contenders.map(\.self).filter { $0.claim.member != mine.member }
        let winner = rivals.filter { isPending($0) && goesBefore($0.claim, mine) }
            .min { goesBefore($0.claim, $1.claim) }
        if let winner { return .withdraw(to: winner.claim, .outvoted) }
        // Members have promised this term to the one or the other: it may be won by nobody. At the
        // end of the numbers there is no other term to go to.
        guard mine.term.next > mine.term, rivals.contains(where: { $0.claim.term == mine.term })
        else { return .keep }
        // Not itself: a pending claim never counted.
        return .claimAgain(naming: mine.supersedes)
    }

    /// Whether a member that gave these promises may acknowledge `claim`.
    ///
    /// - Parameters:
    ///   - configuration: under which it votes. What that holds open binds it as a promise of its
    ///     own.
    ///   - promises: what it promised for the article, by term.
    ///   - forgotten: the highest stamp, or term, of what it has forgotten; of that something may
    ///     be the article's, if no promise is left.
    ///   - contenders: the claims that it holds, the newest of each member.
    ///   - heardUpTo: the stamp up to which it holds all that a member wrote, or `max` for one
    ///     whose word counts no more.
    ///   - isHere: whether it hears a member now. A claim that is no take-over names a holder only
    ///     because its claimant believed it gone.
    public static func judge(
        _ claim: Claim, under configuration: Configuration, promises: [Term: StampID],
        forgotten: LamportStamp = .zero, contenders: [MemberID: Contender],
        heardUpTo: (MemberID) -> LamportStamp,
        isHere: (MemberID) -> Bool = { _ in false }
    ) -> Judgement {
        // order-free: any of them
        let outranksNot = promises.contains { term, promised in
            promised != claim.id && (term >= claim.term || promised.lamport >= claim.id.lamport)
        }
        let isForgotten =
            promises.isEmpty
            && (claim.term.number <= forgotten.value || claim.id.lamport <= forgotten)
        let decider = deciding(contenders.values)?.claim  // order-free: a minimum, totally ordered
        let isDecided = decider.map { $0.id != claim.id && $0.term >= claim.term } ?? false
        func isInTheWay(_ other: StampID) -> Bool {
            other.member != claim.member && !claim.supersedes.contains(other)
        }
        // order-free: a set comes out
        let holders = contenders.values.filter { $0.isEstablished && $0.claim.isHeld }
        var blocking = Set(
            holders.map(\.claim.id).filter {
                isInTheWay($0)
                    || $0.member != claim.member && !claim.isTakeover && isHere($0.member)
            })
        // order-free: a set comes out
        for promised in promises.values + configuration.open(for: claim.article)
        where isInTheWay(promised) && !isEnded(promised, contenders, heardUpTo) {
            blocking.insert(promised)
        }
        let isOutranked =
            outranksNot || isForgotten || isDecided || !configuration.isAboveFloor(claim)
        guard isOutranked || !blocking.isEmpty else { return .acknowledge }
        return .refuse(Obstacles(claims: blocking.sorted(), isOutranked: isOutranked))
    }

    /// The claims that are held without a certificate, the one that goes before the others first.
    static func pending(_ contenders: [Contender]) -> [Claim] {
        contenders.filter(isPending).map(\.claim).sorted(by: goesBefore)
    }

    /// The certified claim that a contender stands for: its own, or its past one.
    static func certified(_ contender: Contender) -> Contender? {
        if contender.isEstablished { return contender }
        guard contender.isPastEstablished else { return nil }
        return Contender(claim: contender.claim.certified, isEstablished: true)
    }

    /// Of two pending claims the one that goes on: the higher term, then the lower id.
    public static func goesBefore(_ first: Claim, _ second: Claim) -> Bool {
        first.term != second.term ? first.term > second.term : first.id < second.id
    }

    /// Whether a contender still wants what it has no certificate for.
    public static func isPending(_ contender: Contender) -> Bool {
        contender.claim.isHeld && !contender.isEstablished
    }

    /// Whether a promised claim was ended by its owner's word: released, or replaced by a later
    /// one. An older claim, or none, tells nothing unless all that the owner wrote until then is
    /// held: a member that restarts knows its promises, but for a while not the others' claims.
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
