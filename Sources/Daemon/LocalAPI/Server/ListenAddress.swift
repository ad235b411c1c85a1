public import BylineClient
package import NIOCore

/// The TCP address at which a server for other machines listens.
public struct ListenAddress: Sendable, CustomStringConvertible {
    package let socket: SocketAddress
    /// The address as `ADDRESS:PORT`, with an IPv6 address in brackets.
    public let description: String

    /// Parses `PORT`, which listens on 127.0.0.1, `ADDRESS:PORT` or `[IPV6]:PORT`.
    ///
    /// - Throws: ``Obstacle`` for any other text, including a host name.
    public init(_ text: String) throws(Obstacle) {
        let whole = text.contains(":") ? text : "127.0.0.1:\(text)"
        guard let parts = whole.wholeMatch(of: /(?:([0-9.]+)|\[([0-9a-fA-F:.]+)\]):([0-9]+)/),
            let host = parts.1 ?? parts.2, let port = UInt16(parts.3), port > 0,
            let socket = try? SocketAddress(ipAddress: String(host), port: Int(port))
        else {
            throw Obstacle(
                "give a port from 1 to 65535, such as 7949, or one of this machine's IP addresses "
                    + "and a port, such as 10.0.0.5:7949, 0.0.0.0:7949 or [::]:7949")
        }
        self.socket = socket
        description = whole
    }
}
