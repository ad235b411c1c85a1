internal import Replication

/// Where each member had her newest links, in this run or an earlier one. The disk has the same.
struct LinkHistory: Hashable, Sendable {
    /// Each member's addresses, oldest first.
    private var linked: [MemberID: [Endpoint]] = [:]
    private var members: [Endpoint: MemberID] = [:]

    func contains(_ endpoint: Endpoint) -> Bool { members[endpoint] != nil }

    func member(at endpoint: Endpoint) -> MemberID? { members[endpoint] }

    /// Makes an address a member's newest, and returns her addresses that no longer fit.
    ///
    /// - Parameter configured: the addresses that neither count nor are evicted.
    mutating func add(_ endpoint: Endpoint, of member: MemberID, besides configured: [Endpoint])
        -> [Endpoint]
    {
        remove(endpoint)
        members[endpoint] = member
        linked[member, default: []].append(endpoint)
        let counted = (linked[member] ?? []).filter {
            $0.isIPv6 == endpoint.isIPv6 && !configured.contains($0)
        }
        let evicted = Array(counted.dropLast(NewsroomLimits.linkAddresses))
        for old in evicted { remove(old) }
        return evicted
    }

    mutating func remove(_ endpoint: Endpoint) {
        guard let member = members.removeValue(forKey: endpoint) else { return }
        linked[member]?.removeAll { $0 == endpoint }
    }

    func newest(of member: MemberID) -> Endpoint? { linked[member]?.last }

    func newestOfEachFamily(of member: MemberID) -> [Endpoint] {
        [false, true].compactMap { isIPv6 in linked[member]?.last { $0.isIPv6 == isIPv6 } }
    }
}
