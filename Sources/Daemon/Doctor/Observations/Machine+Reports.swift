internal import BylineClient
internal import Transport

extension Machine {
    /// Adds the daemon's report from the end of the examination. The first report only shows who
    /// has arrived since.
    mutating func add(first: DaemonView, last: DaemonView) {
        guard let member else { return }
        let own = last.status.identity.member
        isHere = last.isHere(member)
        inbound = last.path(from: member, to: own)
        outbound = last.path(from: own, to: member)
        isHeardNearby = last.isHeardNearby(member)
        isArriving =
            first.path(from: member, to: own)?.via == .unheard && inbound?.via != .unheard
        isDuplicated = last.links(of: member)?.cloned ?? false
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
