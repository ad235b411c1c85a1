internal import Replication

/// Where the hosts are, and where each member was last heard directly.
struct Whereabouts: Hashable, Sendable {
    private struct Sighting: Hashable, Sendable {
        let place: HostPlace
        let at: Moment
    }

    private(set) var hosts: [String: HostPlace] = [:]
    private var members: [MemberID: Sighting] = [:]
    /// The members whose daemons run at this machine's own address.
    private(set) var onThisMachine: Set<MemberID> = []

    /// At the limit it forgets the hosts that are not configured, which the daemon locates again.
    mutating func locate(_ host: String, at place: HostPlace, keeping configured: [Endpoint]) {
        if hosts.count >= NewsroomLimits.addresses {
            hosts = hosts.filter { known, _ in configured.contains { $0.host == known } }
        }
        hosts[host] = place
    }

    /// Records where a member was heard. Returns whether the member's place has changed.
    ///
    /// Ada's laptop may be heard both on her LAN and through a VPN. The nearer way counts for as
    /// long as it works.
    mutating func sight(_ member: MemberID, at place: HostPlace, now: Moment, lasting span: Span)
        -> Bool
    {
        let before = members[member]
        if let before, before.place < place, now - before.at <= span { return false }
        members[member] = Sighting(place: place, at: now)
        guard before?.place != place else { return false }
        if place == .own { onThisMachine.insert(member) } else { onThisMachine.remove(member) }
        return true
    }

    func place(of member: MemberID) -> HostPlace? { members[member]?.place }

    mutating func forget(_ member: MemberID) {
        members[member] = nil
        onThisMachine.remove(member)
    }
}
