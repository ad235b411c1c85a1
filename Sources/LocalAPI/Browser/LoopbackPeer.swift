internal import Glibc
internal import NIOCore

/// Whose the other end of a TCP connection on this machine is. The kernel looks up this one
/// connection (sock_diag(7)), however many there are.
enum LoopbackPeer {
    /// The user whose socket is at `peer` and connected to `local`, both IPv4 or both IPv6; nil if
    /// there is no such socket, or if the kernel has no module `tcp_diag`.
    static func user(at peer: SocketAddress?, connectedTo local: SocketAddress?) -> uid_t? {
        guard let peer = Endpoint(peer), let local = Endpoint(local), peer.family == local.family
        else { return nil }
        let netlink = socket(
            AF_NETLINK, Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue), Netlink.sockDiag)
        guard netlink >= 0 else { return nil }
        defer { close(netlink) }
        let question = question(peer, local)
        guard send(netlink, question, question.count, 0) == question.count else { return nil }
        var answer = [UInt8](repeating: 0, count: Netlink.answerBytes)
        // The kernel has answered by now.
        let count = recv(netlink, &answer, answer.count, Int32(MSG_DONTWAIT))
        return answer.withUnsafeBytes { answer in
            guard count >= Netlink.inode + 4,
                answer.loadUnaligned(fromByteOffset: 4, as: UInt16.self) == Netlink.byFamily,
                // For want of a connection the kernel names whoever listens at that port.
                answer[Netlink.state] != Netlink.listens,
                // A socket that nobody has open any more has no inode, and no user either.
                answer.loadUnaligned(fromByteOffset: Netlink.inode, as: UInt32.self) != 0
            else { return nil }
            return answer.loadUnaligned(fromByteOffset: Netlink.user, as: UInt32.self)
        }
    }

    /// Numbers of linux/netlink.h, linux/sock_diag.h and linux/inet_diag.h, which Glibc's module
    /// leaves out.
    private enum Netlink {
        static let sockDiag: Int32 = 4
        static let byFamily: UInt16 = 20
        static let isRequest: UInt16 = 1
        static let headBytes = 16
        /// `TCP_LISTEN` of netinet/tcp.h.
        static let listens: UInt8 = 10
        /// Where an answer (`struct inet_diag_msg` behind the head) has the state, the user and the
        /// inode.
        static let state = headBytes + 1
        static let user = headBytes + 64
        static let inode = headBytes + 68
        /// More than the kernel says of a socket.
        static let answerBytes = 4_096
    }

    /// One end of a connection as `struct inet_diag_sockid` has it, in network byte order.
    private struct Endpoint {
        let family: Int32
        let port: in_port_t
        /// 16 bytes; an IPv4 address is padded with zeros.
        let address: [UInt8]

        init?(_ socket: SocketAddress?) {
            switch socket {
            case .v4(let ipv4):
                (family, port) = (AF_INET, ipv4.address.sin_port)
                address = bytes(of: ipv4.address.sin_addr) + [UInt8](repeating: 0, count: 12)
            case .v6(let ipv6):
                (family, port) = (AF_INET6, ipv6.address.sin6_port)
                address = withUnsafeBytes(of: ipv6.address.sin6_addr) { Array($0) }
            case .unixDomainSocket, nil: return nil
            }
        }
    }

    /// `struct nlmsghdr` and `struct inet_diag_req_v2`.
    private static func question(_ peer: Endpoint, _ local: Endpoint) -> [UInt8] {
        var request = [UInt8(peer.family), UInt8(IPPROTO_TCP), 0, 0]
        // In any state.
        request += bytes(of: UInt32.max) + bytes(of: peer.port) + bytes(of: local.port)
        request += peer.address + local.address
        // On any interface, with any cookie.
        request += bytes(of: UInt32.zero) + bytes(of: UInt64.max)
        let length = UInt32(Netlink.headBytes + request.count)
        return bytes(of: length) + bytes(of: Netlink.byFamily) + bytes(of: Netlink.isRequest)
            + bytes(of: UInt64.zero) + request
    }

    private static func bytes(of value: some BitwiseCopyable) -> [UInt8] {
        withUnsafeBytes(of: value) { Array($0) }
    }
}
