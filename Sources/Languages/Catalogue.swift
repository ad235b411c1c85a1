internal import FoundationEssentials

/// The data that `scripts/translations` generates from one PO file.
struct Catalogue: Decodable {
    /// One text, or one for each plural form.
    private struct Entry: Decodable {
        let forms: [String]

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            forms = try (try? [value.decode(String.self)]) ?? value.decode([String].self)
        }
    }

    /// Plural rules look only at the last two digits of a large number.
    private static let period: UInt = 100

    static var english: String {
        let plurals: [String] = (0..<2 * period).map { $0 == 1 ? "0" : "1" }
        return #"{"name":"English","plurals":[\#(plurals.joined(separator: ","))],"messages":{}}"#
    }

    let name: String
    /// The index of the plural form for each count of the first two periods.
    private let plurals: [UInt8]
    private let messages: [String: Entry]

    init?(json: String) {
        guard let decoded = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)) else {
            return nil
        }
        self = decoded
    }

    func text(of message: String) -> String? { messages[message]?.forms.first }

    func text(of singular: String, for count: Int) -> String? {
        let index = min(count.magnitude, Self.period + count.magnitude % Self.period)
        guard let form = plurals.dropFirst(Int(index)).first else { return nil }
        return messages[singular]?.forms.dropFirst(Int(form)).first
    }
}
