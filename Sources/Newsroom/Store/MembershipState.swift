/// This node's membership state. It is evaluated once per event and decides whether the event is
/// handled.
public enum MembershipState: Hashable, Sendable {
    /// No member has admitted the node yet, so it has no newsroom key.
    case joining
    /// The node is a member, and is connected or alone.
    case member
    /// The node is a member, but is neither connected nor alone.
    case cutOff
    /// The node is no longer a member: its key, or the key that invited it, was removed.
    case outsider
    /// The daemon is shutting down and starts no new work.
    case stopping

    /// Whether the node acts on its own initiative: dials, takes its turn and maintains its claims.
    var isActive: Bool { self != .outsider && self != .stopping }

    /// Returns whether the node handles an event in this state. Messages from peers are handled in
    /// every state: a removed node may learn that it is a member again, and a stopping node still
    /// has requests to answer.
    func handles(_ event: Event) -> Bool {
        switch event {
        case .tick, .stopping: self != .stopping
        case .networkChanged, .networkIdentified, .sleeping: isActive
        case .started, .command, .datagram, .linkUp, .message, .linkDown, .dialFailed, .discovered,
            .written, .refused, .gathered, .checked, .sessionClosed, .journalAnswered,
            .networkSurveyed, .pathProbed, .woke, .peersConfigured:
            true
        }
    }
}

// Inlined, because a call would copy the whole state several times per action.
extension NewsroomState {
    /// The current membership state. Merging a removal can change it in the middle of an event.
    @inline(__always) public var membershipState: MembershipState {
        if isStopping { return .stopping }
        if isOutsider { return .outsider }
        if keyring.newsroomKey == nil { return .joining }
        return isCutOff ? .cutOff : .member
    }

    /// Whether this machine has lost its membership, because its key or the key that invited it was
    /// removed. A node that has just joined may still lack the facts that make it a member.
    @inline(__always) public var isOutsider: Bool { facts.isExcluded(member) }
}
