internal import BylineClient
internal import Transport

extension Machine {
    /// Adds the daemon's reports from the start and the end of the examination. Multicast counts
    /// as arriving if either says so, because a fault lasts.
    mutating func add(first: DaemonView, last: DaemonView) {
        guard let member else { return }
        let own = last.status.identity.member
        func path(from speaker: String, to listener: String) -> MemberPath? {
            let paths = [last, first].map { $0.path(from: speaker, to: listener) }
            return paths.first { $0?.via == .multicast } ?? paths[0]
        }
        isHere = last.isHere(member)
        inbound = path(from: member, to: own)
        outbound = path(from: own, to: member)
        isHeardNearby = last.isHeardNearby(member)
        isArriving =
            first.path(from: member, to: own)?.via == .unheard && inbound?.via != .unheard
        isCloned = last.links(of: member)?.cloned ?? false
        isUnsynced = last.links(of: member)?.unsynced ?? false
    }
}

extension Machine.Neighbour {
    /// Classifies a neighbour entry.
    ///
    /// - Parameter span: How long the machine is known to have been unreachable.
    init(_ state: NeighbourState?, unreachableFor span: Duration) {
        switch state {
        case .confirmed(let ago): self = ago < span ? .answers : .answeredEarlier
        case .unanswered, nil: self = .unanswered
        }
    }
}
