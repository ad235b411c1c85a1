public import FoundationEssentials

/// How the API's types become JSON and back.
public enum APICoding {
    /// JSON with sorted keys: on one line, or laid out for people.
    public static func encode(_ value: some Encodable, isPretty: Bool = false) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        if isPretty { encoder.outputFormatting.insert(.prettyPrinted) }
        if let key = NumberLiterals.unwrapsKey { encoder.userInfo[key] = true }
        return NumberLiterals.unwrap(try encoder.encode(value))
    }

    /// Reads one value; fields that it does not know are skipped.
    public static func decode<Value: Decodable>(
        _ type: Value.Type, from data: Data
    ) throws -> Value {
        let hasActions = type is any CarriesActions.Type
        return try JSONDecoder().decode(
            type, from: hasActions ? NumberLiterals.wrap(data, everywhere: false) : data)
    }

    /// Reads an application's JSON so that ``encode(_:isPretty:)`` writes its numbers unchanged.
    /// The value is only fit for that: some of its numbers are disguised as strings.
    package static func decodeVerbatim<Value: Decodable>(
        _ type: Value.Type, from data: Data
    ) throws -> Value {
        try JSONDecoder().decode(type, from: NumberLiterals.wrap(data, everywhere: true))
    }
}
