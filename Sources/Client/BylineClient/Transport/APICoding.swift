public import FoundationEssentials
internal import Vocabulary

/// JSON encoding and decoding for the API's types.
public enum APICoding {
    /// Returns JSON with sorted keys, on one line or, with `isPretty`, indented. An application's
    /// own JSON keeps its order.
    public static func encode(_ value: some Encodable, isPretty: Bool = false) throws -> Data {
        let text = try JSONText(encoding: value)
        return Data(isPretty ? text.indented : text.bytes)
    }

    /// Decodes one value and ignores unknown fields.
    public static func decode<Value: Decodable>(
        _ type: Value.Type, from data: Data
    ) throws -> Value {
        let decoder = JSONDecoder()
        if let key = JSONSource.key { decoder.userInfo[key] = JSONSource(data) }
        do {
            return try decoder.decode(type, from: data)
        } catch let failure {
            // Foundation names no place, and blames a type for bad bytes.
            do throws(JSONText.Problem) {
                _ = try JSONText(checking: data)
            } catch {
                throw DecodingError.dataCorrupted(
                    .init(codingPath: [], debugDescription: "it \(error.cause)"))
            }
            throw failure
        }
    }
}
