internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// One request, read to its end.
struct Request: Sendable {
    let head: HTTPRequestHead
    var body = ByteBuffer()
    /// Why the body could not be read. Its sender hears so only after the gate has let it in.
    var bodyFailure: APIError?

    var method: HTTPMethod { head.method }

    /// Whether the client waits for `100 Continue` before it sends the body (RFC 9110, section
    /// 10.1.1).
    var expectsContinue: Bool {
        head.version == .http1_1
            && head.headers[canonicalForm: "expect"].contains { $0.lowercased() == "100-continue" }
    }

    /// The target up to its question mark, percent-encoded as it came.
    var path: Substring { head.uri[..<questionMark] }

    /// The target after its question mark.
    var query: Substring { Substring(head.uri.utf8[questionMark...].dropFirst()) }

    private var questionMark: String.Index {
        head.uri.utf8.firstIndex(of: UInt8(ascii: "?")) ?? head.uri.endIndex
    }

    /// A header by its name; all of them, where there are several (RFC 9110, section 5.3).
    func field(_ name: String) -> String? {
        let values = head.headers[name]
        return values.isEmpty ? nil : values.joined(separator: ", ")
    }
}
