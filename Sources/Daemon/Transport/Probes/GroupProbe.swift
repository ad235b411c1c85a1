internal import Glibc
internal import NIOCore
internal import NewsroomValues

/// Listens to a multicast group, and tests whether this machine's firewall lets the group pass.
///
/// The test needs no privileges. The kernel loops a datagram with a hop limit of 0 back through the
/// interface's output and input rules, and never puts it on the network.
public struct GroupProbe: Sendable {
    /// The effect of this machine's firewall on the group.
    public enum Passage: Hashable, Sendable {
        case open, inputBlocked, outputBlocked
    }

    /// The sender and the first bytes of a received datagram.
    public struct Datagram: Hashable, Sendable {
        /// The sender's address.
        public let host: String
        /// The datagram's first bytes.
        public let header: [UInt8]
    }

    public struct Result: Sendable {
        /// The datagrams of all senders, including this machine.
        public var datagrams: [Datagram] = []
        /// The test's outcome by interface. An interface that could not be tested is missing.
        public var passages: [String: Passage] = [:]
    }

    /// The group of the daemons' beacons.
    public static let beacons = GroupProbe(
        ipv4: TransportConfiguration.ipv4Group, ipv6: TransportConfiguration.ipv6Group,
        port: TransportConfiguration.usualPort)
    /// The group of mDNS (RFC 6762).
    public static let mdns = GroupProbe(ipv4: "224.0.0.251", ipv6: "ff02::fb", port: 5_353)

    private let ipv4: String
    private let ipv6: String
    /// The group's UDP port.
    public let port: UInt16

    /// Listens to the group on these interfaces, and blocks for `time`.
    ///
    /// Test datagrams are sent in the second half of that time, and only on interfaces where no
    /// datagram from a program on this machine has looped back by then.
    public func listen(on interfaces: [String], for time: Duration) -> Result {
        let chosen = ((try? NetworkInterface.scan()) ?? []).filter { interfaces.contains($0.name) }
        let sockets = MulticastPath.paths(on: chosen).compactMap { try? GroupSocket($0, of: self) }
        let start = ContinuousClock.now
        let map = NetworkMap()
        var requests = sockets.map { pollfd(fd: $0.number, events: Int16(POLLIN), revents: 0) }
        var result = Result()
        var nextTest = start + time / 2
        while !sockets.isEmpty, .now < start + time {
            if .now >= nextTest {
                nextTest = .now + ProbeLimits.loopInterval
                for socket in sockets
                where socket.path.isSending && result.passages[socket.path.interface] != .open {
                    result.passages[socket.path.interface] = socket.test()
                }
            }
            requests.poll(until: nextTest)
            for socket in sockets {
                while .now < start + time, let datagram = socket.receive() {
                    if result.datagrams.count < ProbeLimits.datagrams {
                        result.datagrams.append(datagram)
                    }
                    if socket.path.isSending,
                        map.networks.contains(where: { $0.address == datagram.host })
                    {
                        result.passages[socket.path.interface] = .open
                    }
                }
            }
        }
        return result
    }

    /// Whether another program has bound the group's port over IPv4, and does not share it.
    var isPortTaken: Bool {
        guard let group = try? Endpoint(host: ipv4, port: port).literalAddress() else {
            return false
        }
        do {
            let descriptor = try Descriptor(SOCK_DGRAM, for: group)
            try descriptor.setOption(SOL_SOCKET, SO_REUSEADDR, to: 1)
            let number = descriptor.number
            let isTaken = group.withSockAddr {
                bind(number, $0, socklen_t($1)) != 0 && errno == EADDRINUSE
            }
            _ = consume descriptor
            return isTaken
        } catch {
            return false
        }
    }

    private final class GroupSocket {
        let path: MulticastPath
        private let descriptor: Descriptor
        private let group: SocketAddress

        var number: CInt { descriptor.number }

        init?(_ path: MulticastPath, of probe: GroupProbe) throws(TransportError) {
            self.path = path
            let host = path.family == .ipv6 ? "\(probe.ipv6)%\(path.index)" : probe.ipv4
            guard let group = try Endpoint(host: host, port: probe.port).literalAddress() else {
                return nil
            }
            self.group = group
            descriptor = try Descriptor(SOCK_DGRAM, for: group)
            try descriptor.setOption(SOL_SOCKET, SO_REUSEADDR, to: 1)
            let index = path.index.nativeBytes
            switch path.family {
            case .ipv4(let source):
                let level = CInt(IPPROTO_IP)
                let membership = [probe.ipv4, source].flatMap { addressBytes($0) ?? [] } + index
                try descriptor.setOption(level, IP_MULTICAST_ALL, to: 0)
                try descriptor.setOption(level, IP_MULTICAST_TTL, to: 0)
                try descriptor.setOption(level, IP_MULTICAST_IF, to: membership)
                try descriptor.setOption(level, IP_ADD_MEMBERSHIP, to: membership)
            case .ipv6:
                let level = CInt(IPPROTO_IPV6)
                let membership = (addressBytes(probe.ipv6) ?? []) + index
                try descriptor.setOption(level, IPV6_MULTICAST_HOPS, to: 0)
                try descriptor.setOption(level, IPV6_MULTICAST_IF, to: index)
                try descriptor.setOption(level, IPV6_JOIN_GROUP, to: membership)
            }
            guard group.withSockAddr({ bind(number, $0, socklen_t($1)) }) == 0 else { return nil }
        }

        /// Sends a test datagram, and returns the outcome that applies unless it comes back.
        func test() -> Passage? {
            // To an mDNS responder, these bytes are a query without questions.
            let bytes = [UInt8](repeating: 0, count: 12)
            let sent = group.withSockAddr {
                sendto(number, bytes, bytes.count, 0, $0, socklen_t($1))
            }
            return sent >= 0 ? .inputBlocked : errno == EPERM ? .outputBlocked : nil
        }

        func receive() -> Datagram? {
            var bytes = [UInt8](repeating: 0, count: ProbeLimits.headerBytes)
            var size = socklen_t(MemoryLayout<sockaddr_storage>.size)
            var sender = sockaddr_storage()
            return withUnsafeMutableBytes(of: &sender) { storage in
                let address = storage.baseAddress?.assumingMemoryBound(to: sockaddr.self)
                let count = recvfrom(number, &bytes, bytes.count, 0, address, &size)
                guard count >= 0, let host = address.flatMap({ numericHost(of: $0) }) else {
                    return nil
                }
                return Datagram(host: host, header: Array(bytes[..<count]))
            }
        }
    }
}
