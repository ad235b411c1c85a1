internal import BylineClient
package import NIOCore
package import NIOHTTP1

package struct Response: Sendable {
    package enum Body {
        case bytes(ByteBuffer)
        /// A stream that lasts while the client reads it. The connection cannot be reused
        /// afterwards.
        case stream(Feed)
    }

    var status: HTTPResponseStatus
    var headers: HTTPHeaders
    var body: Body

    package init(
        status: HTTPResponseStatus = .ok, headers: HTTPHeaders = [:],
        body: Body = .bytes(ByteBuffer())
    ) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// Returns a stream of server-sent events.
    package static func events(_ feed: Feed) -> Response {
        Response(
            headers: [
                "Content-Type": "text/event-stream", "Cache-Control": "no-store",
                // nginx would otherwise hold events back.
                "X-Accel-Buffering": "no", "Connection": "close",
            ], body: .stream(feed))
    }

    /// Returns a JSON response. A ``StatusReply`` sets the HTTP status, which is otherwise 200.
    package static func json(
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
