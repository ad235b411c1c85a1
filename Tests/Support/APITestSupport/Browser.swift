package import BylineClient
import Foundation
package import LocalAPI
package import NIOCore
import TestSupport

/// Sends valid or malicious browser requests to a board.
package struct Browser {
    package let port: Int

    package init(of board: Board) throws {
        guard let port = board.status.url.flatMap({ URL(string: $0)?.port }) else {
            throw NotAsExpected(description: "the board does not listen: \(board.status)")
        }
        self.port = port
    }

    package var address: SocketAddress {
        get throws { try SocketAddress(ipAddress: "127.0.0.1", port: port) }
    }

    /// Returns the text of one request. `PORT` in a header is replaced by the board's port.
    package func request(
        _ line: String, token: String? = nil, host: String? = "127.0.0.1:PORT",
        type: String? = "application/json", _ headers: [String] = [], body: String = ""
    ) -> String {
        let isRead = line.hasPrefix("GET ") || line.hasPrefix("HEAD ")
        var lines = ["\(line) HTTP/1.1", "Connection: close"]
        if let host { lines.append("Host: \(host)") }
        lines += headers
        if let token { lines.append("Authorization: Bearer \(token)") }
        if let type, !isRead { lines.append("Content-Type: \(type)") }
        if !body.isEmpty { lines.append("Content-Length: \(body.utf8.count)") }
        let head = lines.joined(separator: "\r\n").replacingOccurrences(of: "PORT", with: "\(port)")
        return "\(head)\r\n\r\n\(body)"
    }

    /// Sends one request on a new connection, and returns the whole response.
    package func ask(
        _ line: String, token: String? = nil, host: String? = "127.0.0.1:PORT",
        type: String? = "application/json", _ headers: [String] = [], body: String = ""
    ) async throws -> Answer {
        let text = request(line, token: token, host: host, type: type, headers, body: body)
        return Answer(text: try await RawConnection.exchange(address, text))
    }

    package func redeem(_ code: String) async throws -> Answer {
        try await ask("POST /v1/board/token", body: "{\"code\":\"\(code)\"}")
    }

    /// Requests a link through `client`, and redeems it for a token.
    package func token(_ client: DaemonClient) async throws -> String {
        let code = try Self.code(of: try await client.boardLink().url)
        return try await redeem(code).decoded(Grant.self).token
    }

    package static func code(of url: String) throws -> String {
        guard let mark = url.range(of: "/#code=") else { throw NotAsExpected(description: url) }
        return String(url[mark.upperBound...])
    }

    private struct Grant: Decodable { let token: String }

    package struct Answer {
        package let text: String

        package init(text: String) { self.text = text }

        package var status: Int {
            Int(text.dropFirst("HTTP/1.1 ".count).prefix(3)) ?? 0
        }

        package var error: String? { try? decoded(APIError.self).error.rawValue }

        package var body: String {
            text.range(of: "\r\n\r\n").map { String(text[$0.upperBound...]) } ?? ""
        }

        package func decoded<Value: Decodable>(_ type: Value.Type) throws -> Value {
            try APICoding.decode(type, from: Data(body.utf8))
        }

        /// Returns the value of a header, or nil if it is missing or repeated.
        package func header(_ name: String) -> String? {
            let lines = text.components(separatedBy: "\r\n\r\n")[0].components(separatedBy: "\r\n")
            let fields = lines.filter { $0.lowercased().hasPrefix(name.lowercased() + ": ") }
            return fields.count == 1 ? String(fields[0].dropFirst(name.count + 2)) : nil
        }
    }
}
