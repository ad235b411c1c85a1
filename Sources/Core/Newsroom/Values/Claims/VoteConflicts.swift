internal import Replication

/// The conflicts that prevent a voter from acknowledging a claim.
public struct VoteConflicts: Hashable, Sendable, Codable {
    /// The possibly certified claims that the claim does not supersede, sorted by id.
    public let claims: [StampID]
    /// Whether the claim's term or stamp fails to exceed all promises. Only a new claim helps then.
    public let isOutranked: Bool

    public init(claims: [StampID], isOutranked: Bool) {
        self.claims = claims
        self.isOutranked = isOutranked
    }
}
