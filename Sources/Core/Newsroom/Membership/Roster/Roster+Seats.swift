public import Replication

/// A seat is a member whose key and daemon are on another member's machine, its host. Most seats
/// are absent most of the time, so the rules that count colleagues count machines instead.
extension Roster {
    /// The number of members that are not seats.
    public var machineCount: Int { members.count - seats.count }

    public func isSeat(_ member: MemberID) -> Bool {
        !seats.isEmpty && members[member]?.host != nil
    }

    /// Returns the seats of a host, sorted.
    public func seats(of host: MemberID) -> [MemberID] {
        seats.filter { members[$0]?.host == host }
    }

    /// Returns a member and its seats, which are removed with it.
    package func keys(departingWith member: MemberID) -> [MemberID] {
        [member] + seats(of: member).filter { $0 != member }
    }

    /// The seats whose host is no longer a member, sorted.
    package var strandedSeats: [MemberID] {
        seats.filter { seat in members[seat]?.host.map { removed[$0] != nil } == true }
    }

    /// Returns whether there is a member besides this one and its own seats.
    public func hasPeers(of member: MemberID) -> Bool {
        members.count > 1 + seats.count { members[$0]?.host == member }
    }

    /// Returns whether these members are more than half of the machines.
    package func isMajority(_ voters: Set<MemberID>) -> Bool {
        (voters.count - seats.count(where: voters.contains)) * 2 > machineCount
    }
}

extension MembershipLayer {
    /// Signs the removals of the seats whose host is no longer a member. That remains to be done if
    /// the host has left by itself, or was removed by a daemon that does not know of seats.
    package mutating func dueSeatRemovals(ending: BeatenClaims, _ signing: any Signing) -> [Fact] {
        guard isAdmin, isActive, staged == nil else { return [] }
        return removals(of: roster.strandedSeats, nil, ending: ending, signing)
    }
}
