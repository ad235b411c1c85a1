internal import Glibc
internal import NIOCore

/// Finds the user who owns the other end of a local TCP connection. The kernel looks up the single
/// connection (sock_diag(7)), so the cost does not depend on the number of connections.
enum LoopbackPeer {
    /// Returns the user whose socket is bound to `peer` and connected to `local`, which must be
    /// both IPv4 or both IPv6. Returns nil if there is no such socket or the kernel lacks the
    /// `tcp_diag` module.
    static func user(at peer: SocketAddress?, connectedTo local: SocketAddress?) -> uid_t? {
        guard let peer = Endpoint(peer), let local = Endpoint(local), peer.family == local.family
        else { return nil }
        let netlink = socket(
            AF_NETLINK, Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue), Netlink.sockDiag)
        guard netlink >= 0 else { return nil }
        defer { close(netlink) }
        let question = netlinkRequest(peer, local)
        guard send(netlink, question, question.count, 0) == question.count else { return nil }
        var answer = [UInt8](repeating: 0, count: Netlink.answerBytes)
        // The kernel replies synchronously, so there is no need to wait.
        let count = recv(netlink, &answer, answer.count, Int32(MSG_DONTWAIT))
        return answer.withUnsafeBytes { answer in
            guard count >= Netlink.inode + 4,
                answer.loadUnaligned(fromByteOffset: 4, as: UInt16.self) == Netlink.byFamily,
                // If no connection matches, the kernel returns the socket that listens on that
                // port.
                answer[Netlink.state] != Netlink.listens,
                // A socket that no process has open any more has no inode and no owner.
                answer.loadUnaligned(fromByteOffset: Netlink.inode, as: UInt32.self) != 0
            else { return nil }
            return answer.loadUnaligned(fromByteOffset: Netlink.user, as: UInt32.self)
        }
    }

    /// Constants from linux/netlink.h, linux/sock_diag.h and linux/inet_diag.h, which Glibc's
    /// module omits.
    private enum Netlink {
        static let sockDiag: Int32 = 4
        static let byFamily: UInt16 = 20
        static let isRequest: UInt16 = 1
        static let headBytes = 16
        /// `TCP_LISTEN` of netinet/tcp.h.
        static let listens: UInt8 = 10
        /// The offsets of the state, user and inode in a reply (`struct inet_diag_msg` after the
        /// header).
        static let state = headBytes + 1
        static let user = headBytes + 64
        static let inode = headBytes + 68
        /// The receive buffer's size, larger than any reply about one socket.
        static let answerBytes = 4_096
    }

    /// One end of a connection as in `struct inet_diag_sockid`, in network byte order.
    private struct Endpoint {
        let family: Int32
        let port: in_port_t
        /// 16 bytes; an IPv4 address is padded with zeros.
        let address: [UInt8]

        init?(_ socket: SocketAddress?) {
            switch socket {
            case .v4(let ipv4):
                family = AF_INET
                port = ipv4.address.sin_port
                address = bytes(of: ipv4.address.sin_addr) + [UInt8](repeating: 0, count: 12)
            case .v6(let ipv6):
                family = AF_INET6
                port = ipv6.address.sin6_port
                address = withUnsafeBytes(of: ipv6.address.sin6_addr) { Array($0) }
            case .unixDomainSocket, nil: return nil
            }
        }
    }

    /// Returns the netlink request: a `struct nlmsghdr` and a `struct inet_diag_req_v2`.
    private static func netlinkRequest(_ peer: Endpoint, _ local: Endpoint) -> [UInt8] {
        var request = [UInt8(peer.family), UInt8(IPPROTO_TCP), 0, 0]
        // Match any state.
        request += bytes(of: UInt32.max) + bytes(of: peer.port) + bytes(of: local.port)
        request += peer.address + local.address
        // Match any interface and any cookie.
        request += bytes(of: UInt32.zero) + bytes(of: UInt64.max)
        let length = UInt32(Netlink.headBytes + request.count)
        return bytes(of: length) + bytes(of: Netlink.byFamily) + bytes(of: Netlink.isRequest)
            + bytes(of: UInt64.zero) + request
    }

    private static func bytes(of value: some BitwiseCopyable) -> [UInt8] {
        withUnsafeBytes(of: value) { Array($0) }
    }
}
