public import Replication

/// An address from the `peer` setting, and whether a member is reached there.
public struct ConfiguredAddress: Hashable, Sendable {
    /// Whether a member is reached at a configured address.
    public enum Status: Hashable, Sendable {
        case connected, connecting, unreachable
        /// The address is this daemon's own.
        case own
    }

    public let endpoint: Endpoint
    /// The member that was last reached there.
    public let member: MemberID?
    /// Whether a member is reached there.
    public let status: Status
}

extension PeerLayer {
    /// The configured addresses, in the order of the setting.
    public var configuredPeers: [ConfiguredAddress] {
        linkTable.addresses.configured.map { endpoint in
            // Only the own address is dropped from the book while it is configured.
            guard let address = linkTable.addresses.addresses[endpoint] else {
                return ConfiguredAddress(endpoint: endpoint, member: member, status: .own)
            }
            let other = address.member.flatMap { roster.includes($0) ? $0 : nil }
            return ConfiguredAddress(
                endpoint: endpoint, member: other, status: status(of: address, other))
        }
    }

    private func status(of address: Address, _ other: MemberID?) -> ConfiguredAddress.Status {
        if let other, detector.isHere(other),
            address.failures == 0 || linkTable.direct(to: other) != nil
        {
            return .connected
        }
        let isUntried = address.member == nil || address.isDialling
        let isGreeting = address.member.map(linkTable.isLinked) ?? false
        return address.failures == 0 && (isUntried || isGreeting) ? .connecting : .unreachable
    }

    /// Replaces the configured addresses. A member at a removed address can still dial this node.
    package mutating func configurePeers(_ endpoints: [Endpoint], _ out: inout Outbox) {
        let removed = linkTable.addresses.configure(endpoints, at: moment)
        out.write(removed.map { .forgetPeer($0) })
        for id in linkTable.links.keys.sorted() {
            guard let link = linkTable.links[id], link.isDialled, removed.contains(link.endpoint)
            else { continue }
            end(id, &out)
        }
        dialDue(&out)
    }
}
