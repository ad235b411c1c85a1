internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// The HTTP response to one request.
struct Response: Sendable {
    enum Body {
        case bytes(ByteBuffer)
        /// A stream that lasts while the client reads it. The connection cannot be reused
        /// afterwards.
        case stream(Feed)
    }

    var status = HTTPResponseStatus.ok
    var headers = HTTPHeaders()
    var body = Body.bytes(ByteBuffer())

    /// Returns a JSON response. A ``StatusReply`` sets the HTTP status, which is otherwise 200.
    static func json(
        _ value: some Encodable, type: String = "application/json"
    ) throws -> Response {
        Response(
            status: .init(statusCode: (value as? any StatusReply)?.status ?? 200),
            headers: ["Content-Type": type],
            body: .bytes(ByteBuffer(bytes: try APICoding.encode(value))))
    }

    /// Returns an error as a problem document (RFC 9457).
    static func refusal(_ error: APIError) -> Response {
        // Encoding strings cannot fail. If it does, the status still reports the error.
        (try? .json(error, type: "application/problem+json"))
            ?? Response(status: .init(statusCode: error.status))
    }
}
