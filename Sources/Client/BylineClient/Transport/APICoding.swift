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
        } catch  where String(validating: data, as: UTF8.self) == nil {
            // Foundation blames a type for this, and for the next.
            throw DecodingError.dataCorrupted(
                .init(codingPath: [], debugDescription: "it is not UTF-8"))
        } catch  where hasLoneSurrogate(data) {
            throw DecodingError.dataCorrupted(
                .init(
                    codingPath: [], debugDescription: "it \(JSONText.Problem.loneSurrogate.cause)"))
        }
    }

    private static func hasLoneSurrogate(_ data: Data) -> Bool {
        do {
            _ = try JSONText(checking: data)
            return false
        } catch {
            return error == .loneSurrogate
        }
    }
}
