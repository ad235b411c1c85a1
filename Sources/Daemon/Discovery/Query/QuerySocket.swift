internal import Glibc

/// A UDP socket that sends to the mDNS group on one interface.
final class QuerySocket {
    private static let mdnsPort: UInt16 = 5_353
    private static let ipv4Group: [UInt8] = [224, 0, 0, 251]
    private static let ipv6Group: [UInt8] = [0xff, 2] + [UInt8](repeating: 0, count: 13) + [0xfb]
    /// `IP_MULTICAST_ALL` (ip(7)).
    private static let multicastAll: CInt = 49

    /// A received message and its sender.
    struct Datagram {
        let message: [UInt8]
        /// The sender's address in numeric form. A link-local IPv6 address ends in `%interface`.
        let host: String
        /// The same address in network order.
        let address: [UInt8]
    }

    let descriptor: CInt
    let interface: Int32
    /// Whether answers arrive by multicast.
    let joinsGroup: Bool
    /// A `struct sockaddr_in` or `sockaddr_in6`.
    private let group: [UInt8]

    /// Opens a socket on the interface of `source`, in its address family.
    ///
    /// - Parameter joinsGroup: whether to send from port 5353, which makes responders answer by
    ///   multicast. From any other port they answer by unicast (RFC 6762, section 6.7).
    /// - Parameter staysLocal: whether only this machine's responders get the messages.
    init?(from source: LocalAddress, joinsGroup: Bool, staysLocal: Bool = false) {
        let family = source.isIPv6 ? AF_INET6 : AF_INET
        let type = CInt(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        let index = bytes(of: source.interface)
        let start = bytes(of: sa_family_t(family)) + bytes(of: Self.mdnsPort.bigEndian)
        let rest =
            source.isIPv6
            ? bytes(of: UInt32(0)) + Self.ipv6Group + index : Self.ipv4Group + bytes(of: UInt64(0))
        group = start + rest
        self.joinsGroup = joinsGroup
        interface = source.interface
        descriptor = socket(family, type, 0)
        guard descriptor >= 0 else { return nil }
        var options: [(level: CInt, name: CInt, value: [UInt8])]
        // RFC 6762, section 11, asks for a hop limit of 255.
        let hops = bytes(of: CInt(staysLocal ? 0 : 255))
        if source.isIPv6 {
            let level = CInt(IPPROTO_IPV6)
            options = [(level, IPV6_MULTICAST_IF, index), (level, IPV6_MULTICAST_HOPS, hops)]
            if joinsGroup { options.append((level, IPV6_JOIN_GROUP, Self.ipv6Group + index)) }
        } else {
            // A struct ip_mreqn.
            let level = CInt(IPPROTO_IP)
            let membership = Self.ipv4Group + source.bytes + index
            options = [
                (level, IP_MULTICAST_IF, membership), (level, IP_MULTICAST_TTL, hops),
                (level, Self.multicastAll, bytes(of: CInt(0))),
            ]
            if joinsGroup { options.append((level, IP_ADD_MEMBERSHIP, membership)) }
        }
        if joinsGroup { options.append((SOL_SOCKET, SO_REUSEADDR, bytes(of: CInt(1)))) }
        for (level, name, value) in options {
            guard setsockopt(descriptor, level, name, value, socklen_t(value.count)) == 0 else {
                return nil
            }
        }
        // Bind to the group's address, so that the socket does not intercept unicast for this
        // machine's responder.
        guard !joinsGroup || withGroup({ bind(descriptor, $0, $1) }) == 0 else { return nil }
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
    }

    /// Sends a message. A failure is ignored, like packet loss.
    func send(_ message: [UInt8]) {
        _ = withGroup { sendto(descriptor, message, message.count, 0, $0, $1) }
    }

    /// Returns the next datagram, or nil if none is waiting.
    func receive() -> Datagram? {
        var buffer = [UInt8](repeating: 0, count: DiscoveryLimits.messageBytes)
        var host = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        var sender = group
        var size = socklen_t(group.count)
        let count = sender.withUnsafeMutableBytes { bytes in
            let address = bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self)
            let count = recvfrom(descriptor, &buffer, buffer.count, 0, address, &size)
            getnameinfo(address, size, &host, socklen_t(host.count), nil, 0, NI_NUMERICHOST)
            return count
        }
        guard count >= 0 else { return nil }
        let text = host.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }
        let isIPv6 = sender.count == MemoryLayout<sockaddr_in6>.size
        return Datagram(
            message: Array(buffer[..<count]), host: String(decoding: text, as: UTF8.self),
            address: Array(sender[isIPv6 ? 8..<24 : 4..<8]))
    }

    private func withGroup<Result>(
        _ body: (UnsafePointer<sockaddr>?, socklen_t) -> Result
    ) -> Result {
        group.withUnsafeBytes {
            body($0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
        }
    }
}

private func bytes(of value: some FixedWidthInteger) -> [UInt8] {
    withUnsafeBytes(of: value, Array.init)
}
