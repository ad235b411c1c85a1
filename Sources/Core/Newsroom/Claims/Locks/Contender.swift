internal import Replication

/// A claim that competes for an article, with its acknowledgement status.
///
/// It is a class because a claim has several hundred bytes, and the tables that list it are copied
/// whenever they grow, or change while another thread reads them.
public final class Contender: Hashable, Sendable {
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
