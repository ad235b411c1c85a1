public import FoundationEssentials

/// JSON encoding and decoding for the API's types.
public enum APICoding {
    /// Returns JSON with sorted keys, on one line or, with `isPretty`, indented.
    public static func encode(_ value: some Encodable, isPretty: Bool = false) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        if isPretty { encoder.outputFormatting.insert(.prettyPrinted) }
        if let key = NumberLiterals.unwrapsKey { encoder.userInfo[key] = true }
        return NumberLiterals.unwrap(try encoder.encode(value))
    }

    /// Decodes one value and ignores unknown fields.
    public static func decode<Value: Decodable>(
        _ type: Value.Type, from data: Data
    ) throws -> Value {
        let hasActions = type is any CarriesActions.Type
        return try JSONDecoder().decode(
            type, from: hasActions ? NumberLiterals.wrap(data, everywhere: false) : data)
    }

    /// Decodes an application's JSON so that ``encode(_:isPretty:)`` writes its numbers unchanged.
    /// Use the value only for re-encoding, because some of its numbers are wrapped in strings.
    package static func decodeVerbatim<Value: Decodable>(
        _ type: Value.Type, from data: Data
    ) throws -> Value {
        try JSONDecoder().decode(type, from: NumberLiterals.wrap(data, everywhere: true))
    }
}
