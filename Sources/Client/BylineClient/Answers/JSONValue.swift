internal import Vocabulary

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

    /// Reads a text; nil if it has a number that is out of range.
    init?(_ text: JSONText) {
        switch text.kind {
        case .null: self = .null
        case .bool: self = .bool(text.description == "true")
        case .string: self = .string(text.string ?? "")
        case .number:
            guard let number = text.double else { return nil }
            let integer = Int64(text.description) ?? Int64(exactly: number)
            self = integer.map(Self.integer) ?? .number(number)
        case .array:
            let elements = text.elements.map(JSONValue.init)
            guard !elements.contains(nil) else { return nil }
            self = .array(elements.compactMap(\.self))
        case .object:
            var object: [String: JSONValue] = [:]
            for (key, member) in text.members where object[key] == nil {
                guard let value = JSONValue(member) else { return nil }
                object[key] = value
            }
            self = .object(object)
        }
    }

    /// Decodes any JSON value that is not nested too deeply.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = JSONSource.text(at: decoder)
        // The cost of decoding each level grows with its depth.
        guard decoder.codingPath.count + (text?.depth ?? 0) <= Limits.decodedDepth else {
            throw DecodingError.dataCorruptedError(
                in: container,
                debugDescription: "it \(JSONText.Problem.tooDeep(limit: Limits.decodedDepth).cause)"
            )
        }
        if let text {
            guard let value = JSONValue(text) else {
                throw DecodingError.dataCorruptedError(
                    in: container, debugDescription: "it \(JSONText.Problem.numberOutOfRange.cause)"
                )
            }
            self = value
        } else if container.decodeNil() {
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
