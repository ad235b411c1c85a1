internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// The answer to one request.
struct Response: Sendable {
    enum Body {
        case bytes(ByteBuffer)
        /// It lasts as long as it is read, and uses the connection up.
        case stream(Feed)
    }

    var status = HTTPResponseStatus.ok
    var headers = HTTPHeaders()
    var body = Body.bytes(ByteBuffer())

    /// An answer in JSON; one that did not go well has a status that says so.
    static func json(
        _ value: some Encodable, type: String = "application/json"
    ) throws -> Response {
        Response(
            status: .init(statusCode: (value as? any StatusReply)?.status ?? 200),
            headers: ["Content-Type": type],
            body: .bytes(ByteBuffer(bytes: try APICoding.encode(value))))
    }

    /// The same, by the shortest way.
    static func json(_ answer: LockAnswer) throws -> Response {
        Response(
            status: .init(statusCode: answer.status), headers: ["Content-Type": "application/json"],
            body: .bytes(ByteBuffer(bytes: try JSONWriter.bytes(of: answer))))
    }

    /// An error in its one shape (RFC 9457).
    static func refusal(_ error: APIError) -> Response {
        // Two strings always encode; if not, the status still says it.
        (try? .json(error, type: "application/problem+json"))
            ?? Response(status: .init(statusCode: error.status))
    }
}
