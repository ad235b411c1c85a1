internal import Glibc
internal import NIOCore
internal import NewsroomValues

/// Conversions between endpoints and socket addresses. A link-local IPv6 address (RFC 4007)
/// includes its interface, as in `fe80::1%eth0`, because it is ambiguous without one.
extension Endpoint {
    /// Creates an endpoint from an IP socket address, or returns nil for other families. An
    /// IPv4-mapped address from a dual-stack socket (`::ffff:192.0.2.1`) is converted to IPv4.
    init?(address: SocketAddress) {
        let host = address.withSockAddr { address, _ in numericHost(of: address) }
        guard let host, let port = address.port.flatMap(UInt16.init(exactly:)) else { return nil }
        let mappedPrefix = "::ffff:"
        if host.hasPrefix(mappedPrefix), host.contains(".") {
            self.init(host: String(host.dropFirst(mappedPrefix.count)), port: port)
        } else {
            self.init(host: host, port: port)
        }
    }

    /// Returns the socket address for a numeric host, or nil for a host name.
    ///
    /// Throws ENODEV if the address names an interface that does not currently exist.
    func literalAddress() throws(TransportError) -> SocketAddress? {
        var hints = addrinfo()
        hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV
        hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        var found: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, "\(port)", &hints, &found) == 0 else {
            guard host.contains("%") else { return nil }
            throw .systemCall("getaddrinfo(\(host))", errorCode: ENODEV)
        }
        defer { freeaddrinfo(found) }
        guard let info = found?.pointee, let address = UnsafeRawPointer(info.ai_addr) else {
            return nil
        }
        switch info.ai_family {
        case AF_INET: return SocketAddress(address.loadUnaligned(as: sockaddr_in.self))
        case AF_INET6: return SocketAddress(address.loadUnaligned(as: sockaddr_in6.self))
        default: return nil
        }
    }
}

/// Returns the numeric form of an address, with its interface if needed, or nil if it is not an IP
/// address.
func numericHost(of address: UnsafePointer<sockaddr>) -> String? {
    let isIPv6 = CInt(address.pointee.sa_family) == AF_INET6
    let size = isIPv6 ? MemoryLayout<sockaddr_in6>.size : MemoryLayout<sockaddr_in>.size
    return withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(NI_MAXHOST)) { buffer in
        guard let text = buffer.baseAddress else { return nil }
        let result = getnameinfo(
            address, socklen_t(size), text, socklen_t(buffer.count), nil, 0, NI_NUMERICHOST)
        return result == 0 ? String(cString: text) : nil
    }
}

/// Parses an IP address into 4 or 16 bytes in network order. Returns nil for other text.
func addressBytes(_ text: String) -> [UInt8]? {
    var bytes = [UInt8](repeating: 0, count: 16)
    if inet_pton(AF_INET, text, &bytes) == 1 { return Array(bytes.prefix(4)) }
    return inet_pton(AF_INET6, text, &bytes) == 1 ? bytes : nil
}
