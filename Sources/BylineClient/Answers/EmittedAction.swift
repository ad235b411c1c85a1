public import FoundationEssentials

/// What an application's action says beside its type, as Flux Standard Actions do.
public struct ActionContent: Codable, Hashable, Sendable {
    /// What it is about; nil where it has none, which is not `null`.
    public var payload: JSONValue?
    /// Whether the payload is an error.
    public var error: Bool?
    /// The application's own remarks; `byline` is the newsroom's.
    public var meta: [String: JSONValue]?

    private enum CodingKeys: String, CodingKey { case payload, error, meta }

    /// What an action says.
    public init(
        payload: JSONValue? = nil, error: Bool? = nil, meta: [String: JSONValue]? = nil
    ) {
        self.payload = payload
        self.error = error
        self.meta = meta
    }

    /// Reads it; other fields are skipped.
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

/// Who emitted an action, and when: read from the entry that its author signed, never from what the
/// application says.
public struct Emission: Codable, Hashable, Sendable {
    /// The action's id, `<stamp>-<member>`.
    public let id: String
    /// Its place among all actions: by stamp, and within a stamp by member. Each author's rise.
    public let stamp: UInt64
    /// Who emitted it.
    public let by: Holder
    /// When, by the author's clock.
    public let at: Timestamp
    /// Whether it was emitted before its reader could listen: it comes from the author's window.
    public let window: Bool

    /// An emission by its parts.
    public init(id: String, stamp: UInt64, by: Holder, at: Timestamp, window: Bool) {
        self.id = id
        self.stamp = stamp
        self.by = by
        self.at = at
        self.window = window
    }
}

/// An application's action as every member is told it: a Flux Standard Action, whose `meta.byline`
/// says who emitted it.
public struct EmittedAction: Codable, Hashable, Sendable {
    /// Types that begin so are the newsroom's own.
    public static let reservedPrefix = "byline/"

    /// What it is, such as `chat/said`.
    public let type: String
    /// Who emitted it, and when.
    public let emission: Emission
    /// Its ``ActionContent`` as JSON. It is read only where it is needed: anybody may have written
    /// anything there.
    private let json: Data

    private enum CodingKeys: String, CodingKey { case type, payload, error, meta }
    private enum MetaKeys: String, CodingKey { case byline }

    /// An action that says `json`, an ``ActionContent``.
    public init(_ type: String, _ emission: Emission, saying json: Data) {
        self.type = type
        self.emission = emission
        self.json = json
    }

    /// What it says; nothing where that makes no sense. A number that is no `Int64` is rounded to a
    /// `Double` here, but not in ``APICoding``'s JSON or in an ``ActionStream``.
    public var content: ActionContent {
        (try? APICoding.decode(ActionContent.self, from: json)) ?? ActionContent()
    }

    /// The content for ``APICoding`` to write with its numbers unchanged.
    package var verbatimContent: ActionContent {
        (try? APICoding.decodeVerbatim(ActionContent.self, from: json)) ?? ActionContent()
    }

    /// Reads what a daemon tells.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        type = try container.decode(String.self, forKey: .type)
        emission = try container.nestedContainer(keyedBy: MetaKeys.self, forKey: .meta)
            .decode(Emission.self, forKey: .byline)
        json = try APICoding.encode(ActionContent(from: decoder))
    }

    /// Writes the action as one object.
    public func encode(to encoder: any Encoder) throws {
        let unwraps = NumberLiterals.unwrapsKey.flatMap { encoder.userInfo[$0] } != nil
        let content = unwraps ? verbatimContent : content
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(type, forKey: .type)
        try container.encodeIfPresent(content.payload, forKey: .payload)
        try container.encodeIfPresent(content.error, forKey: .error)
        // Both write into one object.
        try container.encode(content.meta ?? [:], forKey: .meta)
        var meta = container.nestedContainer(keyedBy: MetaKeys.self, forKey: .meta)
        try meta.encode(emission, forKey: .byline)
    }
}
