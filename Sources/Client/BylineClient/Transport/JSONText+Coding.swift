internal import FoundationEssentials
package import Vocabulary

/// ``APICoding`` passes the text through unchanged. Any other coder gets it as a ``JSONValue``.
extension JSONText: Codable {
    package init(from decoder: any Decoder) throws {
        self = try JSONSource.text(at: decoder) ?? JSONText(encoding: JSONValue(from: decoder))
    }

    package func encode(to encoder: any Encoder) throws {
        try (JSONValue(self) ?? .null).encode(to: encoder)
    }
}

extension JSONText {
    /// Encodes a value. Foundation's types get the form that Foundation's encoder gives them.
    package init(encoding value: some Encodable) throws {
        self = try JSONWriter.text(of: value) { type in
            guard type == Data.self || type == URL.self || type == Decimal.self else { return nil }
            return { try JSONText(checking: JSONEncoder().encode($0)) }
        }
    }
}

extension JSONText.Problem {
    /// The cause, as the end of a sentence that begins with the name of the value.
    package var cause: String {
        switch self {
        case .notJSON(let expected, let line): "is not JSON: line \(line) needs \(expected)"
        case .notUTF8: "is not UTF-8"
        case .loneSurrogate: "has half of a surrogate pair, as when a text is cut inside an emoji"
        case .tooDeep(let limit): "nests more than \(limit) levels deep"
        case .numberOutOfRange: "has a number that is out of range"
        case .wrongType(let field, let expected): "has a field \"\(field)\" that is not \(expected)"
        }
    }
}
