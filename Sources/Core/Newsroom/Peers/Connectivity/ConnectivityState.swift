/// Whether this node can know who holds an article. See WorkingAlone.md.
public enum ConnectivityState: Hashable, Sendable {
    /// A peer, or a majority under the policy `quorum`, has recently shown that it hears this node,
    /// and the node has synced since.
    case connected
    /// The node hears nobody and has good reason to believe that nobody else is working.
    case alone
    /// Colleagues may be working where this node cannot reach them. The node permits no saves.
    case cutOff(CutOffReason)

    /// Why the node is cut off; nil if it is not.
    public var cutOffReason: CutOffReason? {
        if case .cutOff(let reason) = self { reason } else { nil }
    }
}

/// Why a node is neither connected nor alone.
public enum CutOffReason: String, Hashable, Sendable, CaseIterable {
    /// The node started, woke or got its network less than five seconds ago, or still expects one.
    case listening
    /// The node has announced that the machine is going to sleep.
    case sleeping
    /// The node receives beacons, but no peer shows that it receives this node's.
    case unheard
    /// A peer hears the node, but they have not compared their entries yet.
    case syncing
    /// The node has missed a write, and has no link over which to fetch it.
    case behind
    /// No majority of the voters hears the node (policy `quorum`).
    case noMajority
    /// No colleague is heard, and a machine announces that it has moved to a new newsroom.
    case colleaguesMoved
    /// No colleague is heard, and neither is the hub on another network.
    case hubSilent
    /// Several peers fell silent together without a goodbye.
    case suspectedPartition
    /// A member's daemon answers mDNS queries, but nothing else arrives from it.
    case unreachable
    /// The network is a known one, but its gateway has not answered since the last peer did.
    case awaitingGateway
    /// The node hears nobody, and no gateway of a known network answers.
    case hearsNobody
}
