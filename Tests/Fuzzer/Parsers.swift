import Agents
import BylineClient
import DocumentIO
import Documents
import Foundation
import Newsroom
import Wire

@testable import Discovery
@testable import JSONRPC
@testable import Transport

/// The targets that need no state. Each may refuse its input, but not crash or hang.
enum Parsers {
    /// Also checks that what passes can be spliced into a response, and read by Foundation.
    static func json(_ input: [UInt8]) {
        guard let text = try? JSONText(checking: input) else { return }
        precondition((try? JSONText(checking: text.indented)) == text)
        precondition(!text.bytes.contains(UInt8(ascii: "\n")))
        if let content = try? text.actionContent() {
            precondition((try? JSONText(checking: content.bytes).actionContent()) == content)
        }
        if (try? text.claimContext()) != nil {
            precondition((try? JSONDecoder().decode(JSONValue.self, from: Data(text.bytes))) != nil)
        }
    }

    static func dns(_ input: [UInt8]) {
        _ = DNSMessage.response(input).runningInstances(isUnicast: true).map(
            InstanceNames.prefix(ofInstance:))
        _ = try? TXTRecord(strings: input.split(separator: 0).map(Array.init))
    }

    static func netlink(_ input: [UInt8]) {
        for entry in RouteNetlink.entries(in: input) {
            _ = Neighbour(entry)
            for route in KernelRoute.hops(of: entry) {
                _ =
                    route.contains(Array(input.suffix(4)))
                    || route.contains(Array(input.suffix(16)))
            }
        }
    }

    static func codes(_ input: [UInt8]) {
        let text = String(decoding: input, as: UTF8.self)
        _ = try? JoinCode(parsing: text)
        _ = try? CodeText.find(in: text, as: .recovery)
    }

    static func markers(_ input: [UInt8]) {
        for kind in [MarkerName.Kind.libreOffice, .swap, .emacs, .microsoftOffice] {
            _ = Marker(kind, bytes: input)
        }
        let name = String(decoding: input, as: UTF8.self)
        _ = MarkerName(name)?.documents(among: [name, String(name.dropFirst())])
    }

    static func jsonRPC(_ input: [UInt8]) {
        for framing in [Framing.lines, .headers] {
            var reader = FrameReader(framing, limit: 1_024)
            for part in [input.prefix(input.count / 2), input.dropFirst(input.count / 2)] {
                reader.append(part)
                while true {
                    let frame = Result { try reader.next() }
                    guard case .success(let json) = frame else { continue }
                    guard let json else { break }
                    _ = try? JSONRPC.Call(json, expectsResponses: true)?.parameters(
                        as: JSONValue.self)
                }
            }
        }
    }

    static func hookInput(_ input: [UInt8]) { _ = try? HookInput(json: Data(input)) }
}
