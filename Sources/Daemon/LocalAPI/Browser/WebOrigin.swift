public import BylineClient

/// An origin as browsers write it in requests (RFC 6454, section 6.2): `https://cms.example`, or
/// `http://localhost:8080`.
public struct WebOrigin: Hashable, Sendable, CustomStringConvertible {
    /// The origin, byte for byte.
    public let description: String

    /// Parses `scheme://host[:port]`.
    ///
    /// - Throws: ``Obstacle`` if a browser would never send `text` as an origin.
    public init(_ text: String) throws(Obstacle) {
        if let cause = Self.fault(of: text) {
            throw Obstacle(
                "\"\(text.prefix(Limits.quotedCharacters))\" is not a valid origin: \(cause); "
                    + "write it as a browser does, scheme://host or scheme://host:port, such as "
                    + "https://cms.example")
        }
        description = text
    }

    private static let defaultPorts = ["http": "80", "https": "443"]

    private static func fault(of text: String) -> String? {
        guard let mark = text.firstRange(of: "://"),
            let defaultPort = defaultPorts[String(text[..<mark.lowerBound])]
        else { return "it does not begin with http:// or https://" }
        let rest = text[mark.upperBound...]
        if rest.contains("/") { return "it has a slash after the host" }
        let isIPv6 = rest.hasPrefix("[")
        let host = isIPv6 ? rest.prefix { $0 != "]" } : rest.prefix { $0 != ":" }
        var port = rest.dropFirst(host.count)
        if isIPv6 {
            guard port.popFirst() == "]" else { return "its address has no closing bracket" }
        }
        let letters = isIPv6 ? host.dropFirst() : host
        let known = isIPv6 ? "0123456789abcdef:." : "abcdefghijklmnopqrstuvwxyz0123456789-."
        guard !letters.isEmpty, letters.allSatisfy(known.contains) else {
            return "its host is not in lower-case ASCII"
        }
        guard !port.isEmpty else { return nil }
        guard port.popFirst() == ":", let number = UInt16(port), number > 0, port == "\(number)"
        else { return "its port is not a number from 1 to 65535" }
        return port == defaultPort ? "its port is the default, which browsers omit" : nil
    }
}
