public import BylineClient
internal import Foundation
internal import NIOCore

/// One request on its way through a route.
public struct Call: Sendable {
    let request: Request
    let api: ServedAPI
    /// The article of the path, in normal form C, with 1 to 256 bytes and no control characters;
    /// empty for routes without one.
    public let article: String
    /// The session of the path, as it came; empty for routes without one.
    public let session: String

    /// The body as `Value`; no body is as good as `{}`.
    public func decode<Value: Decodable>(_ type: Value.Type) throws(APIError) -> Value {
        let body = request.body
        let data = body.readableBytes == 0 ? Data("{}".utf8) : Data(body.readableBytesView)
        do {
            return try APICoding.decode(type, from: data)
        } catch let DecodingError.dataCorrupted(context) {
            throw Self.failure(context)
        } catch let DecodingError.typeMismatch(_, context) {
            throw Self.failure(context)
        } catch {
            throw .badRequest("the request's body is not understood: \(error)")
        }
    }

    private static func failure(_ context: DecodingError.Context) -> APIError {
        let field = context.codingPath.last?.stringValue
        let place = field.map { "field \"\($0)\"" } ?? "body"
        let cause = context.debugDescription.prefix { $0 != "." }
        return .badRequest(
            "the request's \(place) is wrong: \(cause); correct it, or send {}", field: field)
    }
}
