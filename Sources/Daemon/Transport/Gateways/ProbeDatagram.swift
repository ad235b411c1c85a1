internal import Glibc

/// An empty UDP datagram to a closed port. Unlike ping, it needs no privileges.
///
/// Most routers answer with an ICMP port-unreachable, which the socket reports as `ECONNREFUSED`.
/// For the others, the datagram makes the kernel confirm its neighbour entry.
final class ProbeDatagram {
    /// `SO_BINDTOIFINDEX` (socket(7)).
    private static let bindToInterface: CInt = 62

    private let descriptor: Descriptor

    /// Sends a probe. Returns nil if it cannot leave this machine, for example because a local
    /// firewall rejects it. A firewall that lets only Byline's own port out does not count.
    static func send(to address: [UInt8], on interface: UInt32) -> ProbeDatagram? {
        (try? ProbeDatagram(address, interface, port: TransportLimits.probePort))
            ?? (try? ProbeDatagram(address, interface, port: TransportConfiguration.usualPort))
    }

    private init(_ host: [UInt8], _ interface: UInt32, port: UInt16) throws(TransportError) {
        let isIPv4 = host.count == 4
        let family = isIPv4 ? AF_INET : AF_INET6
        let type = CInt(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        descriptor = try Descriptor(socket(family, type, 0), from: "socket")
        // Linux before 5.7 denies this option to unprivileged users. The routing table then selects
        // the interface.
        try? descriptor.setOption(SOL_SOCKET, Self.bindToInterface, to: CInt(interface))
        // struct sockaddr_in or sockaddr_in6.
        var address =
            sa_family_t(family).nativeBytes + port.bigEndian.nativeBytes
        if isIPv4 {
            address += host + UInt64(0).nativeBytes
        } else {
            address += UInt32(0).nativeBytes + host + interface.nativeBytes
        }
        let number = descriptor.number
        let connected = address.withUnsafeBytes { bytes in
            connect(
                number, bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self),
                socklen_t(bytes.count))
        }
        guard connected == 0, Glibc.send(number, address, 0, 0) == 0 else {
            throw .systemCall("send", errorCode: errno)
        }
    }

    /// Waits until `deadline` at the latest, and returns whether the gateway answered.
    func isAnswered(by deadline: ContinuousClock.Instant) -> Bool {
        var request = pollfd(fd: descriptor.number, events: Int16(POLLIN), revents: 0)
        var ready: CInt
        repeat {
            ready = poll(&request, 1, CInt(max(0, (deadline - .now) / .milliseconds(1))))
        } while ready < 0 && errno == EINTR
        var byte: UInt8 = 0
        // Other errors, such as EHOSTUNREACH, may come from this machine itself.
        return ready > 0 && (recv(descriptor.number, &byte, 1, 0) >= 0 || errno == ECONNREFUSED)
    }
}
