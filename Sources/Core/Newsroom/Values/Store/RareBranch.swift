/// The branches of the lock, connectivity and voter rules that only unusual runs take. The
/// simulator counts them, to show that its seeds test these rules. See Simulation.md, Coverage.
package enum RareBranch: String, CaseIterable, Sendable {
    // Locks.
    /// The winner of a tie claims again, above its rivals' tokens.
    case tieWinnerRenews
    /// A holder claims again, because her tenure has a better standing than the deciding one.
    case seniorRenews
    /// A holder claims again, because the tenure that she has replaced decides again.
    case successorRenews
    /// A holder claims again above a release that she had not known.
    case vacantArticleKept
    /// A holder is told that a colleague has worked on her article.
    case overlapReported
    /// The same for a colleague's save that no release shows.
    case colleaguesSaveReported
    /// A holder claims again, because a rival may have deleted its tombstone.
    case forgottenRivalOutranked
    /// An ack is withheld, because this member may have promised the term and forgotten that.
    case forgottenPromiseKept
    /// A promise to a removed member no longer binds.
    case promiseVoided
    /// The write of this member's own claim fails.
    case ownClaimUnwritten
    /// A peer reminds this member of a release that a crash undid.
    case releaseRecalled
    /// A peer reminds this member of a claim that a crash undid.
    case claimRecalled
    /// A peer that may have been removed is not sent the newsroom key.
    case keyWithheld
    /// The disk still has a fact that a later one displaced.
    case surplusFactsRestored
    /// A pending claim ends, because the holder that it took for gone is back.
    case holderReturned
    /// A pending claim is made again to supersede the claims of members that are gone.
    case abandonedClaimSuperseded
    /// A claim carries the certificate of the claimant's earlier one.
    case pastCertificateCarried

    // Connectivity.
    /// The node is alone, because every peer is known to have left.
    case aloneAfterGoodbyes
    /// The node is alone, because the gateway of a known network answers.
    case aloneOnKnownNetwork
    /// The node lacks a write, and has no link over which to fetch it.
    case behindWithoutLink
    /// Several peers fell silent together.
    case partitionSuspected
    /// A refused dial does not count as a crash, because the probe could not be sent.
    case crashProbeBlocked
    /// Two machines seem to crash within a short time, so neither counts.
    case crashesCoincide
    /// A crash is confirmed after another member's report.
    case reportedCrashConfirmed
    /// A colleague is met on a network that does not count as the office yet.
    case networkOnProbation
    /// The node's claims expire during a sleep.
    case sleptBeyondHorizon

    // Voters.
    /// A voter takes part in a further ballot, because the first one decided nothing.
    case ballotRepeated
    /// A voter hands claims that may be certified on to the next voters.
    case openClaimsHandedOn
    /// A pending claim is made again for new voters.
    case claimRenewedForNewVoters
}
