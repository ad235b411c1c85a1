public import FoundationEssentials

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

    /// Decodes the content and ignores other fields.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        payload =
            container.contains(.payload)
            ? try container.decode(JSONValue.self, forKey: .payload) : nil
        error = try container.decodeIfPresent(Bool.self, forKey: .error)
        meta = try container.decodeIfPresent([String: JSONValue].self, forKey: .meta)
        meta?["byline"] = nil
        if meta?.isEmpty == true { meta = nil }
        let depth = max(payload?.depth ?? 0, JSONValue.object(meta ?? [:]).depth)
        guard depth <= Limits.jsonDepth else {
            throw DecodingError.dataCorrupted(
                .init(codingPath: [CodingKeys.payload], debugDescription: JSONValue.nestsTooDeep))
        }
    }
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
    /// The ``ActionContent`` as JSON. It is untrusted input, so it is decoded only when needed.
    private let json: Data

    private enum CodingKeys: String, CodingKey { case type, payload, error, meta }
    private enum MetaKeys: String, CodingKey { case byline }

    /// Creates an action from `json`, an encoded ``ActionContent``.
    public init(_ type: String, _ emission: Emission, saying json: Data) {
        self.type = type
        self.emission = emission
        self.json = json
    }

    /// The action's content; empty if it cannot be decoded. A number that is not an `Int64` is
    /// rounded to a `Double` here, but not in ``APICoding``'s JSON or in an ``ActionStream``.
    public var content: ActionContent {
        (try? APICoding.decode(ActionContent.self, from: json)) ?? ActionContent()
    }

    /// The content for ``APICoding`` to write with its numbers unchanged.
    package var verbatimContent: ActionContent {
        (try? APICoding.decodeVerbatim(ActionContent.self, from: json)) ?? ActionContent()
    }

    /// Decodes an action from the daemon.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        type = try container.decode(String.self, forKey: .type)
        emission = try container.nestedContainer(keyedBy: MetaKeys.self, forKey: .meta)
            .decode(Emission.self, forKey: .byline)
        json = try APICoding.encode(ActionContent(from: decoder))
    }

    /// Encodes the action as one JSON object.
    public func encode(to encoder: any Encoder) throws {
        let unwraps = NumberLiterals.unwrapsKey.flatMap { encoder.userInfo[$0] } != nil
        let content = unwraps ? verbatimContent : content
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(type, forKey: .type)
        try container.encodeIfPresent(content.payload, forKey: .payload)
        try container.encodeIfPresent(content.error, forKey: .error)
        // Both containers write into the same `meta` object.
        try container.encode(content.meta ?? [:], forKey: .meta)
        var meta = container.nestedContainer(keyedBy: MetaKeys.self, forKey: .meta)
        try meta.encode(emission, forKey: .byline)
    }
}
