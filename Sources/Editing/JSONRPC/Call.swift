internal import FoundationEssentials

/// The id that pairs a response with its request.
public enum RequestID: Codable, Hashable, Sendable {
    /// A whole number.
    case number(Int64)
    case text(String)

    /// Decodes a whole number or a string.
    public init(from decoder: any Decoder) throws {
        self = try (try? .number(Int64(from: decoder))) ?? .text(String(from: decoder))
    }

    /// Encodes the number or the string.
    public func encode(to encoder: any Encoder) throws {
        switch self {
        case .number(let number): try number.encode(to: encoder)
        case .text(let text): try text.encode(to: encoder)
        }
    }
}

/// A request, a notification or a response from the client.
public struct Call: Sendable {
    /// The request's id; nil for a notification.
    public let id: RequestID?
    public let method: String
    /// Whether it answers a request of the server. It then has no method.
    public let isResponse: Bool
    private let json: Data

    /// Why a message is no call, and the id under which to report that.
    struct Rejection: Error {
        let id: RequestID?
        let error: RPCError
    }

    private struct Envelope: Decodable {
        let version: String?
        let id: RequestID?
        let method: String?
        let hasInvalidID: Bool
        let isResponse: Bool

        private enum CodingKeys: CodingKey { case jsonrpc, id, method, result, error }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: CodingKeys.self)
            version = try? fields.decode(String.self, forKey: .jsonrpc)
            id = try? fields.decode(RequestID.self, forKey: .id)
            method = try? fields.decode(String.self, forKey: .method)
            hasInvalidID = fields.contains(.id) && id == nil
            isResponse =
                !fields.contains(.method) && [.result, .error].contains(where: fields.contains)
        }
    }

    private struct Parameters<Value: Decodable>: Decodable {
        let params: Value?
    }

    private struct Response<Value: Decodable>: Decodable {
        let result: Value
    }

    /// Parses a message. Returns nil for a response that the server does not expect.
    init?(_ json: Data, expectsResponses: Bool = false) throws(Rejection) {
        let envelope: Envelope
        do {
            envelope = try JSONDecoder().decode(Envelope.self, from: json)
        } catch DecodingError.typeMismatch, DecodingError.valueNotFound {
            let error = RPCError.invalidRequest("send one JSON object per message, not a batch")
            throw Rejection(id: nil, error: error)
        } catch {
            throw Rejection(id: nil, error: .parse("the message is not valid JSON in UTF-8"))
        }
        if envelope.isResponse, !expectsResponses { return nil }
        isResponse = envelope.isResponse
        guard envelope.version == "2.0", let method = isResponse ? "" : envelope.method,
            !envelope.hasInvalidID
        else {
            let error = RPCError.invalidRequest(
                #"a request needs "jsonrpc": "2.0", a method, and a string or an integer as its id"#
            )
            throw Rejection(id: envelope.id, error: error)
        }
        id = envelope.id
        self.method = method
        self.json = json
    }

    /// Decodes the parameters. Absent parameters count as an empty object.
    public func parameters<Value: Decodable>(
        as type: Value.Type = Value.self
    ) throws(RPCError) -> Value {
        do {
            let decoder = JSONDecoder()
            return try decoder.decode(Parameters<Value>.self, from: json).params
                ?? decoder.decode(type, from: Data("{}".utf8))
        } catch {
            throw .invalidParameters("\(method.prefix(64)): \(Self.describe(error))")
        }
    }

    /// Decodes a response's result; nil after an error.
    public func result<Value: Decodable>(as type: Value.Type) -> Value? {
        try? JSONDecoder().decode(Response<Value>.self, from: json).result
    }

    private static func describe(_ error: any Error) -> String {
        switch error as? DecodingError {
        case .keyNotFound(let key, _): "`\(key.stringValue)` is missing"
        case .typeMismatch(_, let context), .valueNotFound(_, let context):
            "`\(context.codingPath.last?.stringValue ?? "params")` has the wrong type"
        default: "the parameters contain an invalid value"
        }
    }
}
