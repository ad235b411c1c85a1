internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import NewsroomValues

/// The socket of one multicast path. It sends to the group, and receives from it on that interface
/// only.
///
/// It is bound to the group's address, so it receives no other datagrams. For IPv6 such a bind is
/// tied to one interface, so each interface has its own socket. Daemons on one machine share the
/// port and receive each other's datagrams. NIO reads from the socket, but sends go directly to the
/// kernel, because NIO closes a socket when a send fails. A network without a route is normal here,
/// and receiving must continue.
final class MulticastSocket {
    let path: MulticastPath
    /// The `errno` of the last send, or 0 if it succeeded.
    var lastSendError: CInt = 0

    private let descriptor: Descriptor
    private let group: SocketAddress

    init(path: MulticastPath, port: UInt16) throws(TransportError) {
        self.path = path
        group = try Self.group(on: path, port: port)
        let type = CInt(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        descriptor = try Descriptor(
            socket(group.protocol.rawValue, type, 0), from: "socket")
        try descriptor.setOption(SOL_SOCKET, SO_REUSEADDR, to: 1)
        try descriptor.setOption(SOL_SOCKET, SO_REUSEPORT, to: 1)
        try descriptor.setOption(SOL_SOCKET, SO_RCVBUF, to: TransportLimits.unreadDatagramBytes)
        switch path.family {
        case .ipv4(let source): try Self.joinIPv4(descriptor, path: path, source: source)
        case .ipv6: try Self.joinIPv6(descriptor, path: path)
        }
        try Self.verifyChecksumsEarly(descriptor)
        let bound = group.withSockAddr { address, size in
            bind(descriptor.number, address, socklen_t(size))
        }
        guard bound == 0 else { throw .systemCall("bind", errorCode: errno) }
    }

    /// Starts reading. `handler` receives the datagrams, and is notified when the channel closes.
    func read(
        on eventLoop: any EventLoop, handler: MulticastHandler
    ) throws(TransportError) -> EventLoopFuture<any Channel> {
        let bound = NIOLoopBound(handler, eventLoop: eventLoop)
        return DatagramBootstrap(group: eventLoop)
            .channelOption(
                .recvAllocator,
                value: FixedSizeRecvByteBufferAllocator(
                    capacity: TransportLimits.datagramBufferBytes)
            )
            .channelOption(.maxMessagesPerRead, value: TransportLimits.datagramsAtOnce)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(bound.value)
                }
            }
            .withBoundSocket(try descriptor.duplicate().release())
    }

    /// Sends to the group, and returns whether the kernel accepted the datagram. On failure, see
    /// `lastSendError`.
    func send(_ bytes: [UInt8]) -> Bool {
        let sent = group.withSockAddr { address, size in
            bytes.withUnsafeBytes { buffer in
                sendto(
                    descriptor.number, buffer.baseAddress, buffer.count,
                    CInt(MSG_DONTWAIT) | CInt(MSG_NOSIGNAL), address, socklen_t(size))
            }
        }
        lastSendError = sent < 0 ? errno : 0
        return sent >= 0
    }

    /// Makes the kernel report the membership to the switch again, without leaving the group.
    ///
    /// A firewall that drops IGMP and MLD queries keeps the kernel from answering them, and a
    /// snooping switch then prunes the group. The kernel also reports a change of the filter mode
    /// (RFC 3376, 5.1; RFC 3810, 6.1), so this changes the mode and restores it at once. Leaving
    /// and joining would reprogram the network interface, and could make the switch prune the
    /// group.
    ///
    /// A datagram that arrives between the two system calls is lost, and anti-entropy replaces it.
    /// No report is sent while another socket on this machine is in the group, or while the kernel
    /// is answering IGMPv2 or MLDv1 queries.
    ///
    /// - Throws: if the socket may no longer receive. The caller must replace it.
    func repeatMembershipReport() throws(TransportError) {
        let level = group.protocol == .inet ? CInt(IPPROTO_IP) : CInt(IPPROTO_IPV6)
        // An empty list of included sources would leave the group, so include the unspecified
        // address, which no sender has.
        let nobody = sourceFilter(MCAST_INCLUDE, unspecifiedSources: 1)
        let everybody = sourceFilter(MCAST_EXCLUDE, unspecifiedSources: 0)
        try descriptor.setOption(level, MCAST_MSFILTER, to: nobody)
        try descriptor.setOption(level, MCAST_MSFILTER, to: everybody)
    }

    /// Returns the bytes of a `struct group_filter` (RFC 3678), which has room for one source.
    private func sourceFilter(_ mode: CInt, unspecifiedSources: UInt32) -> [UInt8] {
        var filter = group_filter()
        filter.gf_interface = path.index
        withUnsafeMutableBytes(of: &filter.gf_group) { bytes in
            group.withSockAddr { bytes.copyMemory(from: .init(start: $0, count: $1)) }
        }
        filter.gf_fmode = UInt32(mode)
        filter.gf_numsrc = unspecifiedSources
        filter.gf_slist.ss_family = filter.gf_group.ss_family
        return withUnsafeBytes(of: filter, Array.init)
    }

    private static func group(
        on path: MulticastPath, port: UInt16
    ) throws(TransportError) -> SocketAddress {
        let host =
            switch path.family {
            case .ipv4: TransportConfiguration.ipv4Group
            case .ipv6: "\(TransportConfiguration.ipv6Group)%\(path.index)"
            }
        guard let address = try Endpoint(host: host, port: port).literalAddress() else {
            throw .systemCall("getaddrinfo(\(host))", errorCode: EINVAL)
        }
        return address
    }

    /// Attaches an accept-all filter, which makes the kernel verify a datagram's checksum before it
    /// marks the socket readable. Otherwise a corrupt datagram wakes NIO with nothing to read,
    /// which crashes a debug build.
    private static func verifyChecksumsEarly(
        _ descriptor: borrowing Descriptor
    ) throws(TransportError) {
        // struct sock_filter and struct sock_fprog (linux/filter.h): BPF_RET, accepting any length.
        let acceptAll: (UInt16, UInt8, UInt8, UInt32) = (6, 0, 0, .max)
        try withUnsafePointer(to: acceptAll) { filter throws(TransportError) in
            let program = (UInt16(1), UnsafeRawPointer(filter))
            try descriptor.setOption(
                SOL_SOCKET, SO_ATTACH_FILTER, to: withUnsafeBytes(of: program, Array.init))
        }
    }

    private static func joinIPv4(
        _ descriptor: borrowing Descriptor, path: MulticastPath, source: String
    ) throws(TransportError) {
        let level = CInt(IPPROTO_IP)
        // struct ip_mreqn: the group, the local address, the interface (ip(7)).
        let membership =
            (addressBytes(TransportConfiguration.ipv4Group) ?? []) + (addressBytes(source) ?? [])
            + withUnsafeBytes(of: path.index, Array.init)
        // Receive only the groups that this socket joined, not those of other programs on the
        // machine.
        try descriptor.setOption(level, IP_MULTICAST_ALL, to: 0)
        try descriptor.setOption(level, IP_MULTICAST_LOOP, to: 1)
        try descriptor.setOption(level, IP_MULTICAST_TTL, to: 1)
        try descriptor.setOption(level, IP_MULTICAST_IF, to: membership)
        try descriptor.setOption(level, IP_ADD_MEMBERSHIP, to: membership)
    }

    private static func joinIPv6(
        _ descriptor: borrowing Descriptor, path: MulticastPath
    ) throws(TransportError) {
        let level = CInt(IPPROTO_IPV6)
        // struct ipv6_mreq: the group, the interface (ipv6(7)).
        let membership =
            (addressBytes(TransportConfiguration.ipv6Group) ?? [])
            + withUnsafeBytes(of: path.index, Array.init)
        try descriptor.setOption(level, IPV6_V6ONLY, to: 1)
        try descriptor.setOption(level, IPV6_MULTICAST_ALL, to: 0)
        try descriptor.setOption(level, IPV6_MULTICAST_LOOP, to: 1)
        try descriptor.setOption(level, IPV6_MULTICAST_HOPS, to: 1)
        try descriptor.setOption(level, IPV6_MULTICAST_IF, to: CInt(path.index))
        try descriptor.setOption(level, IPV6_JOIN_GROUP, to: membership)
    }
}
