/// Where this node stands in its newsroom. It is asked once for every event: what is taken in
/// follows from it.
public enum Standing: Hashable, Sendable {
    /// No member has let it in yet: it has no newsroom key.
    case joining
    /// It is a member among others, or alone.
    case member
    /// It is a member that is neither connected nor alone.
    case cutOff
    /// It was a member: its key was removed, or the key that invited it.
    case outsider
    /// Its daemon is about to stop: nothing is started any more.
    case stopping

    /// Whether the node acts of its own accord: dials, takes its turn, answers for its claims.
    var isActive: Bool { self != .outsider && self != .stopping }

    /// The one table of what a node takes in. Whatever others send is heard in any standing: an
    /// outsider may hear that it is back, and a stopping node still owes answers.
    func takesIn(_ event: Event) -> Bool {
        switch event {
        case .tick, .stopping: self != .stopping
        case .networkChanged, .networkIdentified, .sleeping: isActive
        case .started, .command, .datagram, .linkUp, .message, .linkDown, .dialFailed, .discovered,
            .written, .refused, .gathered, .checked, .sessionClosed, .journalAnswered,
            .networkSurveyed, .woke:
            true
        }
    }
}

// Inlined: a call would copy the whole state, several times for each action.
extension NewsroomState {
    /// Where this node stands now. A removal that is taken in changes it in the middle of an event.
    @inline(__always) public var standing: Standing {
        if isStopping { return .stopping }
        if isOutsider { return .outsider }
        if keyring.newsroomKey == nil { return .joining }
        return isCutOff ? .cutOff : .member
    }

    /// Whether this machine is out: its key was removed, or the key that invited it and with that
    /// what it invited. One that has just joined may not know yet why it is a member.
    @inline(__always) public var isOutsider: Bool { facts.hasLost(member) }
}
