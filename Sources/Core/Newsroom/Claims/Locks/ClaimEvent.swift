internal import Replication

/// A change to one of this member's claims that the layer above must follow.
package enum ClaimEvent: Hashable, Sendable {
    case lost(Claim)
    /// The editor has seen the notice that she lost this claim.
    case lossSeen(StampID)
    case tenureEnded(ArticleID)
}
