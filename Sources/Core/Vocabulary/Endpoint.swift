/// The host and port on which a daemon listens for TCP links. The host is an IP address in text
/// form (with `%interface` for link-local IPv6), or a host name from `--peer`.
public struct Endpoint: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The address or host name.
    public let host: String
    /// The TCP port.
    public let port: UInt16

    public init(host: String, port: UInt16) {
        self.host = host
        self.port = port
    }

    /// Orders endpoints by host, then by port.
    public static func < (left: Endpoint, right: Endpoint) -> Bool {
        (left.host, left.port) < (right.host, right.port)
    }

    package var isIPv6: Bool { host.utf8.contains(UInt8(ascii: ":")) }

    /// The endpoint as `host:port`, with an IPv6 address in brackets.
    public var description: String {
        isIPv6 ? "[\(host)]:\(port)" : "\(host):\(port)"
    }

    /// Parses `HOST:PORT` or `[IPV6]:PORT`. Returns nil for any other text.
    public init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":"),
            let port = UInt16(text[text.index(after: colon)...]), port > 0
        else { return nil }
        var host = text[..<colon]
        if host.hasPrefix("[") && host.hasSuffix("]") {
            host = host.dropFirst().dropLast()
        } else if host.contains(":") {
            return nil
        }
        guard !host.isEmpty else { return nil }
        self.init(host: String(host), port: port)
    }
}
