public import FoundationEssentials
package import Vocabulary

/// The fields of an application's action other than its type, as in a Flux Standard Action.
public struct ActionContent: Codable, Hashable, Sendable {
    /// The payload; nil if it is absent, which differs from JSON `null`.
    public var payload: JSONValue?
    /// Whether the payload is an error.
    public var error: Bool?
    /// The application's metadata. The key `byline` is reserved for Byline.
    public var meta: [String: JSONValue]?

    private enum CodingKeys: String, CodingKey { case payload, error, meta }

    /// Creates the content of an action.
    public init(
        payload: JSONValue? = nil, error: Bool? = nil, meta: [String: JSONValue]? = nil
    ) {
        self.payload = payload
        self.error = error
        self.meta = meta
    }

    /// Reads checked content. A field with a number that is out of range is left out.
    init(_ content: JSONText) {
        for (key, text) in content.members {
            switch (CodingKeys(rawValue: key), JSONValue(text)) {
            case (.payload, let value): payload = value
            case (.error, .bool(let isError)): error = isError
            case (.meta, .object(let fields)): meta = fields
            default: continue
            }
        }
    }

    /// Decodes the content and ignores other fields.
    public init(from decoder: any Decoder) throws { self.init(try JSONText(contentOf: decoder)) }
}

extension JSONText {
    /// Decodes and checks the content of an action.
    init(contentOf decoder: any Decoder) throws {
        let action = try JSONText(from: decoder)
        do {
            self = try action.actionContent()
        } catch {
            throw DecodingError.dataCorrupted(
                .init(codingPath: [FieldName(error.field)], debugDescription: "it \(error.cause)"))
        }
    }
}

extension JSONText.Problem {
    fileprivate var field: String {
        if case .wrongType(let field, _) = self { field } else { "payload" }
    }
}

/// A key that an application has chosen.
private struct FieldName: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(_ name: String) { stringValue = name }
    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
}

/// The author and time of an action. They come from the entry that the author signed, never from
/// the application's data.
public struct Emission: Codable, Hashable, Sendable {
    /// The action's id, `<stamp>-<member>`.
    public let id: String
    /// The action's Lamport stamp. Actions are ordered by stamp, then by member. Each author's
    /// stamps increase.
    public let stamp: UInt64
    /// The member who emitted the action.
    public let by: Holder
    /// When the action was emitted, by the author's clock.
    public let at: Timestamp
    /// Whether the action was emitted before the reader connected, and is replayed from the
    /// author's window of recent actions.
    public let window: Bool

    /// Creates an emission.
    public init(id: String, stamp: UInt64, by: Holder, at: Timestamp, window: Bool) {
        self.id = id
        self.stamp = stamp
        self.by = by
        self.at = at
        self.window = window
    }
}

/// An application's action as every member receives it: a Flux Standard Action whose `meta.byline`
/// identifies the author.
public struct EmittedAction: Codable, Hashable, Sendable {
    /// The type prefix that is reserved for Byline's own events.
    public static let reservedPrefix = "byline/"

    /// The action's type, such as `chat/said`.
    public let type: String
    /// The action's author and time.
    public let emission: Emission
    /// The checked ``ActionContent``. It is decoded only when needed.
    private let json: JSONText

    private enum CodingKeys: String, CodingKey { case type, meta }

    /// Creates an action from `json`, an encoded ``ActionContent``. If that is invalid, the action
    /// has no content.
    public init(_ type: String, _ emission: Emission, saying json: Data) {
        let content = try? JSONText(checking: json).actionContent()
        self.init(type, emission, content: content ?? .noContent)
    }

    package init(_ type: String, _ emission: Emission, content: JSONText) {
        self.type = type
        self.emission = emission
        json = content
    }

    /// The action's content. A number that is not an `Int64` is rounded to a `Double` here, but not
    /// in ``APICoding``'s JSON or in an ``ActionStream``.
    public var content: ActionContent { ActionContent(json) }

    /// The payload as the application wrote it.
    package var payloadText: JSONText? { json.members.first { $0.key == "payload" }?.value }

    /// Decodes an action from the daemon. Content that cannot be read is left out.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        type = try container.decode(String.self, forKey: .type)
        emission = try container.nestedContainer(keyedBy: FieldName.self, forKey: .meta)
            .decode(Emission.self, forKey: FieldName(JSONText.reservedMetaKey))
        json = (try? JSONText(contentOf: decoder)) ?? .noContent
    }

    /// Encodes the action as one JSON object.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        var meta = container.nestedContainer(keyedBy: FieldName.self, forKey: FieldName("meta"))
        try container.encode(type, forKey: FieldName("type"))
        try meta.encode(emission, forKey: FieldName(JSONText.reservedMetaKey))
        for (field, text) in json.members {
            guard field == "meta" else {
                try container.encode(text, forKey: FieldName(field))
                continue
            }
            for (key, value) in text.members { try meta.encode(value, forKey: FieldName(key)) }
        }
    }
}
