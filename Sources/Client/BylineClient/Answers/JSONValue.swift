/// Any JSON value (RFC 8259), for data that applications exchange.
public enum JSONValue: Codable, Hashable, Sendable {
    /// `null`.
    case null
    /// `true` or `false`.
    case bool(Bool)
    /// A number without a fraction.
    case integer(Int64)
    /// Any other number.
    case number(Double)
    /// A string.
    case string(String)
    /// An array.
    case array([JSONValue])
    /// An object.
    case object([String: JSONValue])

    /// Decodes any JSON value that is not nested too deeply.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        // The cost of decoding each level grows with its depth.
        guard decoder.codingPath.count <= 2 * Limits.jsonDepth else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: Self.nestsTooDeep)
        }
        if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(String.self) {
            self = .string(value)
        } else if let value = try? container.decode(Int64.self) {
            self = .integer(value)
        } else if let value = try? container.decode(Double.self) {
            self = .number(value)
        } else if let value = try? container.decode(Bool.self) {
            self = .bool(value)
        } else if (try? container.decode([String: Ignored].self)) != nil {
            self = .object(try container.decode([String: JSONValue].self))
        } else {
            self = .array(try container.decode([JSONValue].self))
        }
    }

    static let nestsTooDeep = "it nests more than \(Limits.jsonDepth) levels deep"

    /// The nesting depth of arrays and objects.
    var depth: Int {
        switch self {
        case .array(let values): 1 + (values.map(\.depth).max() ?? 0)
        // order-free: a maximum
        case .object(let values): 1 + (values.values.map(\.depth).max() ?? 0)
        case .null, .bool, .integer, .number, .string: 0
        }
    }

    /// Accepts any value and discards it. It detects an object without decoding the contents, so
    /// that errors inside the object are reported at their own path.
    private struct Ignored: Decodable {
        init(from decoder: any Decoder) {}
    }

    /// Encodes the value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .number(let value): try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let values): try container.encode(values)
        case .object(let values): try container.encode(values)
        }
    }
}
