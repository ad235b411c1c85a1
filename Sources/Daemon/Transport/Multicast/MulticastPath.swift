/// A multicast path: one address family on one interface. A different interface index or source
/// address makes a different path.
struct MulticastPath: Hashable {
    /// The address family, with the data needed for sending.
    enum Family: Hashable {
        /// IPv4 with an explicit source address. Without it, Linux would send on the loopback from
        /// another interface's address.
        case ipv4(source: String)
        case ipv6
    }

    let interface: String
    let index: UInt32
    let family: Family
    /// Whether the path sends as well as receives. A dual-stack interface sends only over IPv4,
    /// because duplicates would double every receiver's work. An IPv6-only peer's datagrams are
    /// still received, and it gets the others' messages over links.
    var isSending = true

    static func paths(on interfaces: [NetworkInterface]) -> Set<MulticastPath> {
        var paths: Set<MulticastPath> = []
        for interface in interfaces {
            func add(_ family: Family, isSpoken: Bool = true) {
                paths.insert(
                    MulticastPath(
                        interface: interface.name, index: interface.index, family: family,
                        isSending: isSpoken))
            }
            if let source = interface.ipv4 { add(.ipv4(source: source)) }
            // Linux neither routes IPv6 multicast over the loopback nor loops back a datagram that
            // is forced there.
            if interface.hasIPv6, !interface.isLoopback {
                add(.ipv6, isSpoken: interface.ipv4 == nil)
            }
        }
        return paths
    }
}

extension MulticastPath: CustomStringConvertible {
    var description: String {
        switch family {
        case .ipv4: "IPv4 on \(interface)"
        case .ipv6: "IPv6 on \(interface)"
        }
    }
}
