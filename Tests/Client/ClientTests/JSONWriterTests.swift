import BylineClient
import Foundation
import Newsroom
import Testing

/// Compares the API's encoder with Foundation's.
@Suite struct JSONWriterTests {
    private struct Record: Encodable {
        let value: JSONValue
        let numbers: [Float?]
        let small: Int8
        let large: UInt64
        let byNumber: [Int: Bool]
        let data = Data([0, 1, 254])
        let date = Date(timeIntervalSinceReferenceDate: 1.5)
        let url = URL(string: "https://cms.example/a?b")
        let price = Decimal(string: "19.99")
        let absent: String? = nil
        let parts = Interleaved()
    }

    /// Fills its containers in turns, and asks for them twice.
    private struct Interleaved: Encodable {
        private enum Key: CodingKey { case list, object, one, two, empty }

        func encode(to encoder: any Encoder) throws {
            var fields = encoder.container(keyedBy: Key.self)
            var list = fields.nestedUnkeyedContainer(forKey: .list)
            var object = fields.nestedContainer(keyedBy: Key.self, forKey: .object)
            try list.encode(1)
            try object.encode("first", forKey: .two)
            try list.encode(list.count)
            try object.encode("second", forKey: .two)
            var again = encoder.container(keyedBy: Key.self)
            var same = again.nestedContainer(keyedBy: Key.self, forKey: .object)
            try same.encodeNil(forKey: .one)
            _ = again.nestedUnkeyedContainer(forKey: .empty)
        }
    }

    private func string(_ random: inout SplitMix64) -> String {
        let letters = Array("aB /\"\\\n\t\u{0}\u{1f}\u{7f}é\u{2028}🗞{}[],:".unicodeScalars)
        let count = Int.random(in: 0...6, using: &random)
        return String(
            String.UnicodeScalarView(
                (0..<count).compactMap { _ in letters.randomElement(using: &random) }))
    }

    private func value(depth: Int, _ random: inout SplitMix64) -> JSONValue {
        let count = Int.random(in: 0...4, using: &random)
        switch Int.random(in: 0...(depth > 0 ? 7 : 4), using: &random) {
        case 0: return .null
        case 1: return .bool(.random(using: &random))
        case 2: return .integer(.random(in: .min ... .max, using: &random))
        case 3: return .number([0.1, -2.5e-7, 1e300, .leastNonzeroMagnitude, 1.0 / 3][count])
        case 4: return .string(string(&random))
        case 5: return .array((0..<count).map { _ in value(depth: depth - 1, &random) })
        default:
            let members = (0..<count).map { _ in (string(&random), value(depth: depth - 1, &random))
            }
            return .object(Dictionary(members) { first, _ in first })
        }
    }

    @Test func `seeded values get the bytes that JSONEncoder writes, and decode to themselves`()
        throws
    {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        for seed in 0..<UInt64(300) {
            var random = SplitMix64(seed: seed)
            let value = value(depth: 4, &random)
            let record = Record(
                value: value, numbers: [2, nil, .random(in: -1...1, using: &random)],
                small: .random(in: .min ... .max, using: &random), large: random.next(),
                byNumber: [10: true, 9: false])
            let ours = try APICoding.encode(record)
            let theirs = try encoder.encode(record)
            #expect(
                String(decoding: ours, as: UTF8.self) == String(decoding: theirs, as: UTF8.self),
                "seed \(seed)")
            let pretty = try APICoding.encode(value, isPretty: true)
            #expect(try APICoding.decode(JSONValue.self, from: pretty) == value, "seed \(seed)")
            #expect(try JSONDecoder().decode(JSONValue.self, from: pretty) == value, "seed \(seed)")
        }
    }

    @Test func `indented JSON has one value a line`() throws {
        let json = try APICoding.encode(["a": [1, 2], "b": []], isPretty: true)
        let expected = "{\n  \"a\" : [\n    1,\n    2\n  ],\n  \"b\" : []\n}"
        #expect(String(decoding: json, as: UTF8.self) == expected)
    }

    @Test(arguments: [Double.nan, .infinity])
    func `a number that JSON lacks is an error`(number: Double) {
        #expect(throws: EncodingError.self) { try APICoding.encode([number]) }
    }
}
