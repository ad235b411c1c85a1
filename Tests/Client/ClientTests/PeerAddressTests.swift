import BylineClient
import Foundation
import Testing

/// The addresses that `byline peers add` and `POST /v1/peers` accept.
@Suite struct PeerAddressTests {
    private static let valid = [
        ("10.8.0.1", "10.8.0.1:7947"), ("10.8.0.1:65535", "10.8.0.1:65535"),
        ("Hub.Example", "hub.example:7947"), ("hub:1", "hub:1"),
        ("hub.example.", "hub.example.:7947"), ("4th_floor", "4th_floor:7947"),
        ("FD00:0:0::0001", "[fd00::1]:7947"), ("[fd00::1]", "[fd00::1]:7947"),
        ("[fd00::1]:7950", "[fd00::1]:7950"), ("::1", "[::1]:7947"),
        ("fe80::1%eth0", "[fe80::1%eth0]:7947"), ("::ffff:10.8.0.1", "10.8.0.1:7947"),
    ]

    private static let invalid = [
        ("", "write HOST"), ("a b", "write HOST"), ("hub\n", "write HOST"), ("hub:", "write HOST"),
        ("ada@hub", "write HOST"), ("a,b", "write HOST"), ("10.8.0.0/24", "write HOST"),
        ("büro", "write HOST"), ("hub\"", "write HOST"), ("hub:+1", "write HOST"),
        (String(repeating: "a.", count: 127), "write HOST"), ("https://hub:7947/", "a URL"),
        ("hub:0", "1 to 65535"), ("hub:65536", "1 to 65535"), ("hub:07947", "1 to 65535"),
        ("7947", "four numbers"), ("10.8.1", "four numbers"), ("10.8.0.256", "four numbers"),
        ("010.8.0.1", "four numbers"), ("0x7f000001", "four numbers"), ("a..b", "host name"),
        ("-a", "host name"), (".", "host name"), ("224.0.0.251", "multicast"),
        ("255.255.255.255", "broadcast"), ("ff02::fb", "multicast"),
        ("::ffff:239.1.1.1", "multicast"), ("0.0.0.0", "does not name"), ("::", "does not name"),
        ("fd00:::1", "valid IPv6"), ("[10.8.0.1]", "valid IPv6"), ("fe80::1", "%eth0"),
        ("fd00::1%eth0", "leave out %eth0"),
    ]

    @Test(arguments: valid)
    func `an address has one canonical form`(text: String, canonical: String) throws {
        #expect(try PeerAddress(text).description == canonical)
        #expect(try PeerAddress(canonical).description == canonical)
        #expect(try isDocumented(text))
    }

    @Test(arguments: invalid)
    func `an invalid peer address is refused with its cause`(text: String, cause: String) throws {
        let problem = try #require(throws: PeerAddress.Problem.self) { try PeerAddress(text) }
        #expect(problem.description.contains(cause), "\(problem)")
        #expect(try problem.isWellFormed == isDocumented(text))
    }

    /// Whether the text matches the pattern in openapi.yaml.
    private func isDocumented(_ text: String) throws -> Bool {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../../Sources/Daemon/LocalAPI/openapi.yaml")
        let schema = try String(contentsOf: file, encoding: .utf8)
            .components(separatedBy: "    PeerAddress:\n")[1]
        let pattern = try #require(schema.firstMatch(of: /pattern: '(.*)'/)).1
        return try text.wholeMatch(of: Regex(String(pattern))) != nil
    }
}
