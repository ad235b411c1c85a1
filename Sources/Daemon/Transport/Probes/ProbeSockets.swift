internal import Glibc
internal import NIOCore

extension Descriptor {
    /// Opens a non-blocking socket in the family of `address`.
    init(_ type: __socket_type, for address: SocketAddress) throws(TransportError) {
        let flags = CInt(type.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        try self.init(socket(address.protocol.rawValue, flags, 0), from: "socket")
    }
}

extension [pollfd] {
    /// Blocks until a descriptor is ready, at the latest until `deadline`.
    mutating func poll(until deadline: ContinuousClock.Instant) {
        let milliseconds = Swift.max(0, (deadline - .now) / .milliseconds(1))
        Glibc.poll(&self, nfds_t(count), CInt(milliseconds.rounded(.up)))
    }
}
