internal import FoundationEssentials

/// The body of `POST /v1/actions`: a Flux Standard Action.
public struct ActionRequest: Codable, Hashable, Sendable {
    /// What it is, such as `chat/said`.
    public let type: String
    /// What it says.
    public let content: ActionContent

    private enum CodingKeys: String, CodingKey { case type }

    /// An action to emit.
    public init(_ type: String, _ content: ActionContent) {
        self.type = type
        self.content = content
    }

    /// Reads one object.
    public init(from decoder: any Decoder) throws {
        type = try decoder.container(keyedBy: CodingKeys.self).decode(String.self, forKey: .type)
        content = try ActionContent(from: decoder)
    }

    /// Writes one object.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(type, forKey: .type)
        try content.encode(to: encoder)
    }
}

/// An ``ActionRequest`` whose content ``APICoding`` writes again with its numbers unchanged.
package struct VerbatimActionRequest: Decodable, Sendable {
    package let request: ActionRequest

    package init(from decoder: any Decoder) throws { request = try ActionRequest(from: decoder) }
}

extension APIError {
    /// An action whose content has more bytes of JSON than `limit`.
    package static func actionTooLarge(bytes: Int, limit: Int) -> APIError {
        APIError(
            .tooLarge,
            "the action has \(bytes) bytes of JSON, and the limit is \(limit); store the data "
                + "elsewhere and emit a reference to it")
    }
}

/// The answer to it.
public struct EmittedID: Codable, Hashable, Sendable {
    /// The action's id, as ``Emission/id`` has it for everybody.
    public let id: String

    /// An action's id.
    public init(id: String) { self.id = id }
}

extension DaemonClient {
    /// `POST /v1/actions`: tells the applications of all members an action, this one's included.
    /// Gives its id once it is on this machine's disk: from then on it reaches everybody.
    @discardableResult
    public func emit(
        _ type: String, _ content: ActionContent = ActionContent()
    ) async throws(ClientError) -> String {
        // The daemon would close the connection on a very large body before its answer is read.
        if let bytes = try? APICoding.encode(content).count, bytes > Limits.actionBytes {
            let error = APIError.actionTooLarge(bytes: bytes, limit: Limits.actionBytes)
            throw .api(status: UInt(error.status), error)
        }
        let emitted: EmittedID = try await ask("/v1/actions", ActionRequest(type, content))
        return emitted.id
    }

    /// The same with any payload that is JSON.
    @discardableResult
    public func emit(_ type: String, _ payload: some Encodable) async throws(ClientError) -> String
    {
        let value: JSONValue
        do {
            value = try APICoding.decodeVerbatim(JSONValue.self, from: APICoding.encode(payload))
        } catch {
            throw .badAnswer("the payload of \(type) is not JSON: \(error)")
        }
        return try await emit(type, ActionContent(payload: value))
    }

    /// `GET /v1/actions`: what applications emitted that is still in their members' windows, by
    /// stamp; only types that begin with `prefix`, if there is one.
    public func actions(_ prefix: String? = nil) async throws(ClientError) -> [EmittedAction] {
        try await ask("/v1/actions" + queryText([("type", prefix)]))
    }

    /// What applications emit, as values: first what is in the members' windows, then each as it
    /// comes, once each and in each author's order.
    ///
    /// After a break, go on with the ``ActionCursor`` that has taken in what was handled.
    ///
    /// - Parameters:
    ///   - prefix: how the types begin.
    ///   - payload: what the payloads are; those that are something else are passed over.
    ///   - cursor: how far they are known.
    public func actions<Payload: Decodable & Sendable>(
        _ prefix: String, of payload: Payload.Type, after cursor: ActionCursor = ActionCursor()
    ) async throws(ClientError) -> ActionStream<Payload> {
        ActionStream(events: try await events(EventFilter(type: prefix)), cursor: cursor)
    }
}
