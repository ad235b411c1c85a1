internal import Replication

/// The reason why an input was dropped. Drops are counted and are never fatal.
public enum Drop: String, Hashable, Sendable, CaseIterable {
    /// A statement signed by a key that is not in the roster.
    case notAMember
    /// A message that is not allowed on its transport, or that arrived before the handshake.
    case outOfPlace
    /// A beacon that was already received, or that belongs to an older instance.
    case staleBeacon
    /// A beacon of an instance that has not yet been proved alive.
    case unprovenBeacon
    /// An ack of a claim that is unknown or is not the deciding claim.
    case strayAck
    /// A refusal of a claim that is not pending, or a refusal under another policy.
    case strayRefusal
    /// A stamp or term that would advance this node's clock by more than its sender's limit.
    case farAhead
    /// A link from another newsroom.
    case otherNewsroom
    /// A link whose key is not in the roster.
    case refusedLink
    /// A link over the limit.
    case linkCap
    /// An mDNS address over the limits.
    case hintCap
    /// A fact that nothing depends on, from an author who has exceeded the quota of facts.
    case factQuota
    case diskFailure
}
