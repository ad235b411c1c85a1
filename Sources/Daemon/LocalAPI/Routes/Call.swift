package import BylineClient
internal import Foundation
internal import NIOCore

/// A request that has been matched to a route.
public struct Call: Sendable {
    package let request: Request
    let api: ServedAPI
    /// The article id from the path, in Normalization Form C, with 1 to 256 bytes and no control
    /// characters; empty for routes without one.
    public let article: String
    /// The session id from the path, unvalidated; empty for routes without one.
    public let session: String

    /// Whether the client has asked for server-sent events.
    package var acceptsStream: Bool {
        request.field("accept")?.contains("text/event-stream") == true
    }

    /// Decodes the request of an operation.
    package func body<Body, Answer>(of _: APIOperation<Body, Answer>) throws(APIError) -> Body {
        if Body.self == NoBody.self, let unread = NoBody() as? Body { return unread }
        // A type without fields decodes from any JSON, but the body must still be an object.
        if Body.self == EmptyRequest.self { _ = try decode([String: JSONValue].self) }
        return try decode(Body.self)
    }

    /// Responds with a stream of server-sent events.
    package func stream(
        _ kind: OpenStreams.Kind = .events, _ feed: @Sendable () async throws -> Feed
    ) async throws -> Response {
        try await api.streams.response(kind, feed)
    }

    /// Decodes the body as `Value`. An empty body counts as `{}`.
    func decode<Value: Decodable>(_ type: Value.Type) throws(APIError) -> Value {
        let body = request.body
        let data = body.readableBytes == 0 ? Data("{}".utf8) : Data(body.readableBytesView)
        do {
            return try APICoding.decode(type, from: data)
        } catch let DecodingError.dataCorrupted(context) {
            throw Self.failure(context)
        } catch let DecodingError.typeMismatch(expected, context) {
            guard let field = context.codingPath.last(where: { $0.intValue == nil })?.stringValue
            else { throw Self.notAnObject }
            let place = context.codingPath.last?.intValue == nil ? "" : "each item of "
            throw .badRequest(
                "\(place)the request's field \"\(field)\" must be \(Self.name(of: expected)); "
                    + "correct it", field: field)
        } catch let DecodingError.keyNotFound(key, _) {
            throw Self.missing(key.stringValue)
        } catch let DecodingError.valueNotFound(_, context) {
            throw context.codingPath.last.map { Self.missing($0.stringValue) } ?? Self.notAnObject
        } catch {
            throw Self.notAnObject
        }
    }

    private static let notAnObject = APIError.badRequest(
        "the request's body is not a JSON object; send its fields as one")

    private static func name(of type: Any.Type) -> String {
        switch type {
        case is String.Type: "a string, in quotation marks"
        case is Bool.Type: "true or false"
        case is any Numeric.Type: "a number"
        case is any RandomAccessCollection.Type: "an array"
        default: "an object"
        }
    }

    private static func missing(_ field: String) -> APIError {
        .badRequest("the request's field \"\(field)\" is missing or null; add it", field: field)
    }

    private static func failure(_ context: DecodingError.Context) -> APIError {
        let field = context.codingPath.last?.stringValue
        let place = field.map { "field \"\($0)\"" } ?? "body"
        let cause = context.debugDescription.prefix { $0 != "." }
        return .badRequest("the request's \(place) is wrong: \(cause); correct it", field: field)
    }
}
