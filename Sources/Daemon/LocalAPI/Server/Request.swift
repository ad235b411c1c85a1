internal import BylineClient
package import NIOCore
package import NIOHTTP1

/// A completely read HTTP request.
package struct Request: Sendable {
    package let head: HTTPRequestHead
    /// The address of the connection's other end.
    package var client: SocketAddress?
    package var body = ByteBuffer()
    /// The error from reading the body. It is reported only after the gate has admitted the
    /// request.
    var bodyFailure: APIError?

    package var method: HTTPMethod { head.method }

    /// Whether the client waits for `100 Continue` before it sends the body (RFC 9110, section
    /// 10.1.1).
    var expectsContinue: Bool {
        head.version == .http1_1
            && head.headers[canonicalForm: "expect"].contains { $0.lowercased() == "100-continue" }
    }

    /// The request target before the question mark, still percent-encoded.
    package var path: Substring { head.uri[..<questionMark] }

    /// The request target after the question mark.
    var query: Substring { Substring(head.uri.utf8[questionMark...].dropFirst()) }

    private var questionMark: String.Index {
        head.uri.utf8.firstIndex(of: UInt8(ascii: "?")) ?? head.uri.endIndex
    }

    /// Returns a header's value. Multiple values are joined with commas (RFC 9110, section 5.3).
    package func field(_ name: String) -> String? {
        let values = head.headers[name]
        return values.isEmpty ? nil : values.joined(separator: ", ")
    }
}
