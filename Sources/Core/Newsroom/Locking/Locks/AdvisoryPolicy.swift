internal import Replication

/// A claim that competes for an article, with its acknowledgement status.
///
/// It is a class because a claim has several hundred bytes, and the tables that list it are copied
/// whenever they grow, or change while another thread reads them.
public final class Contender: Hashable, Sendable {
    /// The claim.
    public let claim: Claim
    /// Whether a majority has acknowledged the claim, as stated by its claimant (`advisory`) or
    /// proved by its certificate (`quorum`).
    public let isEstablished: Bool
    /// Whether a majority acknowledged `claim.past` (`quorum` policy).
    public let isPastEstablished: Bool
    /// Whether a departure has ended the claim. See `Removal.ended`.
    let isEnded: Bool

    init(
        claim: Claim, isEstablished: Bool, isPastEstablished: Bool = false, isEnded: Bool = false
    ) {
        self.isEnded = isEnded
        self.claim = claim
        self.isEstablished = isEstablished
        self.isPastEstablished = isPastEstablished
    }

    /// The claim as it counts for the lock. An ended claim keeps its rank and its revision, but is
    /// released, and has nothing for the next holder. Voters judge it as its owner wrote it.
    var effective: Contender {
        guard isEnded else { return self }
        let released = claim.isHeld ? claim.released(at: .unknown) : claim
        return Contender(
            claim: released.withoutHandover, isEstablished: isEstablished,
            isPastEstablished: isPastEstablished, isEnded: true)
    }

    /// Compares the values, not the objects.
    public static func == (left: Contender, right: Contender) -> Bool {
        left.isEstablished == right.isEstablished && left.isEnded == right.isEnded
            && left.isPastEstablished == right.isPastEstablished && left.claim == right.claim
    }

    /// Hashes the values that `==` compares.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(claim)
        hasher.combine(isEstablished)
        hasher.combine(isPastEstablished)
        hasher.combine(isEnded)
    }
}

/// The action that a holder or claimant takes after the claims of its article change.
public enum Settlement: Hashable, Sendable {
    /// Keep the claim unchanged.
    case keep
    /// The claim no longer decides. Release it and notify the editor of the winner.
    case withdraw(to: Claim, LossReason)
    /// The claim is still valid, but a rival claim conflicts with it. Claim again at the next term.
    case claimAgain(naming: [StampID])
}

/// The `advisory` policy, which never waits for peers and picks a holder in any partition.
/// See Architecture.md, Advisory policy.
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

    /// Returns the action that the owner of the held claim `mine` must take, given all contenders.
    public static func settle(
        _ mine: Claim, among contenders: some Sequence<Contender>
    ) -> Settlement {
        guard let decider = deciding(contenders)?.claim else { return .keep }
        guard decider.id == mine.id else {
            return .withdraw(to: decider, reason(mine, lostTo: decider))
        }
        // Once the term or stamp is at its maximum, claiming again cannot raise it and would repeat
        // forever.
        let stampCanRise = mine.id.lamport < .max
        let termCanRise = mine.term.next > mine.term
        let isThreatened = contenders.contains { contender in
            let rival = contender.claim
            guard rival.member != mine.member else { return false }
            if rival.term == mine.term { return termCanRise || stampCanRise }
            // A token equal to the rival's does not beat it.
            return stampCanRise && rival.id.lamport >= mine.id.lamport
                && !mine.supersedes.contains(rival.id)
        }
        return isThreatened ? .claimAgain(naming: [mine.id]) : .keep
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
