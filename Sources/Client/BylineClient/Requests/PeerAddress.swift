internal import Glibc

/// The address of another daemon as a user types it, validated and in canonical form.
package struct PeerAddress: Hashable, Sendable, CustomStringConvertible {
    /// The reason why a text is not a daemon's address.
    package struct Problem: Error, CustomStringConvertible {
        /// Whether the text has the right form, but no daemon can listen at the address.
        package let isWellFormed: Bool
        /// The message, with the text, the cause and the next step.
        package let description: String
    }

    /// The port of a machine's first daemon.
    package static let defaultPort: UInt16 = 7947

    /// A host name in lower case, or an IP address as inet_ntop(3) writes it.
    package let host: String
    /// The TCP port.
    package let port: UInt16

    /// The address as `HOST:PORT` or `[IPV6]:PORT`.
    package var description: String {
        host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
    }

    /// Parses `HOST`, `HOST:PORT`, `IPV6`, `[IPV6]` or `[IPV6]:PORT`. The syntax is also stated in
    /// openapi.yaml.
    package init(_ text: String) throws(Problem) {
        func problem(_ cause: String, isWellFormed: Bool = false) -> Problem {
            Problem(
                isWellFormed: isWellFormed,
                description: "\"\(text.prefix(64))\" is not a daemon's address: \(cause)")
        }
        let syntax =
            #/
            (?: (?<name> [A-Za-z0-9_.\-]{1,253} )
              | \[ (?<bracketed> [0-9A-Fa-f:.]{2,45} (?: % [A-Za-z0-9_.\-]{1,15} )? ) \]
            ) (?: : (?<port> [0-9]+ ) )?
            | (?<bare> [0-9A-Fa-f]{0,4} : [0-9A-Fa-f]{0,4} : [0-9A-Fa-f:.]{0,39}
                (?: % [A-Za-z0-9_.\-]{1,15} )? )
            /#
        guard text.allSatisfy(\.isASCII), let match = text.wholeMatch(of: syntax) else {
            throw problem(
                text.contains("://")
                    ? "it is a URL; give only the host and the port, as in 10.8.0.1:7947"
                    : "write HOST or HOST:PORT, as in hub.example, 10.8.0.1:7950 or [fd00::1]:7950")
        }
        let digits = match.port ?? "\(Self.defaultPort)"
        guard let port = UInt16(digits), digits.first != "0" else {
            throw problem("the port must be 1 to 65535; leave it out to use \(Self.defaultPort)")
        }
        do {
            host = try match.name.map(Self.nameOrIPv4) ?? Self.ipv6(match.bracketed ?? text[...])
        } catch {
            throw problem("\(error)", isWellFormed: true)
        }
        self.port = port
    }

    /// Returns the canonical form of an address, or the text itself if it is invalid. The `peer`
    /// setting accepts more than this type does.
    package static func canonical(_ text: String) -> String {
        (try? PeerAddress(text))?.description ?? text
    }

    private static func nameOrIPv4(_ text: Substring) throws(Obstacle) -> String {
        if let bytes = bytes(of: text, family: AF_INET) { return try ipv4(bytes) }
        let name = text.lowercased()
        let labels = name.dropLast(name.hasSuffix(".") ? 1 : 0)
            .split(separator: ".", omittingEmptySubsequences: false)
        // The resolver would read 10.8 as 10.0.0.8, and 010.8.0.1 as 8.8.0.1.
        guard labels.last?.wholeMatch(of: /[0-9]+|0x[0-9a-f]*/) == nil else {
            throw Obstacle("an IPv4 address has four numbers from 0 to 255, as in 10.8.0.1")
        }
        // RFC 1123, section 2.1.
        guard labels.allSatisfy({ (1...63).contains($0.count) && $0.first != "-" }) else {
            throw Obstacle("it is not a valid host name; check its dots and hyphens")
        }
        return name
    }

    private static func ipv4(_ bytes: [UInt8]) throws(Obstacle) -> String {
        guard bytes[0] != 0 else { throw unspecified }
        guard bytes[0] < 224 else { throw group }
        return bytes.map(String.init).joined(separator: ".")
    }

    private static func ipv6(_ text: Substring) throws(Obstacle) -> String {
        let address = text.prefix { $0 != "%" }
        let zone = text[address.endIndex...]
        guard let bytes = bytes(of: address, family: AF_INET6) else {
            throw Obstacle("it is not a valid IPv6 address; write one as fd00::1 or [fd00::1]:7950")
        }
        // RFC 4291, sections 2.4 and 2.5.5.2.
        if bytes.starts(with: repeatElement(0, count: 10) + [0xFF, 0xFF]) {
            return try ipv4(Array(bytes.suffix(4)))
        }
        guard bytes.contains(where: { $0 != 0 }) else { throw unspecified }
        guard bytes[0] != 0xFF else { throw group }
        let isLinkLocal = bytes[0] == 0xFE && bytes[1] & 0xC0 == 0x80
        guard isLinkLocal != zone.isEmpty else {
            throw Obstacle(
                isLinkLocal
                    ? "a link-local address needs this machine's interface, as in fe80::1%eth0"
                    : "only a link-local address has an interface; leave out \(zone)")
        }
        var written = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        inet_ntop(AF_INET6, bytes, &written, socklen_t(INET6_ADDRSTRLEN))
        return String(decoding: written.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self) + zone
    }

    private static func bytes(of text: Substring, family: Int32) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: family == AF_INET ? 4 : 16)
        return inet_pton(family, String(text), &bytes) == 1 ? bytes : nil
    }

    private static let unspecified = Obstacle(
        "it does not name a machine; give the address of a colleague's machine")
    private static let group = Obstacle(
        "it is a multicast, broadcast or reserved address; give the address of one machine")
}
