/// Whether this node can know who holds an article, and therefore whether it may permit saves. See
/// Connectivity.md.
public enum ConnectivityState: Hashable, Sendable {
    /// A peer, or a majority under the policy `quorum`, has recently shown that it hears this node,
    /// and the node has synced since.
    case connected
    /// The node hears nobody and has good reason to believe that nobody else is working.
    case alone
    /// The node is offline: colleagues may be working where it cannot reach them. It permits no
    /// saves, because one of them may have taken the lock.
    case cutOff(CutOffReason)

    /// Why the node is offline; nil if it is connected or alone.
    public var cutOffReason: CutOffReason? {
        if case .cutOff(let reason) = self { reason } else { nil }
    }
}

/// Why a node is offline, that is, neither connected nor alone.
public enum CutOffReason: String, Hashable, Sendable, CaseIterable {
    /// It is too early to tell. The node started, woke or joined its network less than five seconds
    /// ago, or it is still waiting for a network.
    case listening
    /// The node has announced that the machine is going to sleep.
    case sleeping
    /// The node receives beacons, but no peer shows that it receives this node's.
    case unheard
    /// A peer hears the node, but the two have not synced yet, so the node may have missed claims.
    case syncing
    /// The node knows that it has missed a peer's write, and has no TCP link over which to fetch
    /// it.
    case behind
    /// No majority of the voters hears the node (policy `quorum`).
    case noMajority
    /// No colleague is heard, and a machine announces that it has replaced this newsroom with a new
    /// one (`--replace`). The colleagues may be working there.
    case colleaguesMoved
    /// No colleague is heard, and neither is a hub on another network. Colleagues who are reachable
    /// only through that hub may still be working.
    case hubSilent
    /// Several peers fell silent at about the same time without a goodbye, which suggests that the
    /// network has failed.
    case suspectedPartition
    /// A member's daemon answers mDNS queries, so it is running, but nothing else arrives from it.
    case unreachable
    /// The node is on a known office network, but the gateway has not answered recently, or not
    /// since the last peer was heard. The node's own connection may have failed.
    case awaitingGateway
    /// The node hears nobody, and no gateway of a known network answers.
    case hearsNobody
}
