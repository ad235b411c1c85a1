import BylineClient
import Foundation
import Newsroom
import Testing

@testable import LocalAPI

/// What the daemon writes, as Foundation reads it.
@Suite struct JSONWriterTests {
    private func again<Value: Codable>(_ value: Value) throws -> Value {
        let bytes = try JSONWriter.bytes(of: value)
        #expect(bytes.allSatisfy { $0 >= 0x20 }, "an event's data is one line")
        return try APICoding.decode(Value.self, from: Data(bytes))
    }

    private func draw(_ depth: Int, _ random: inout SplitMix64) -> JSONValue {
        let texts = ["", "{", "[", "\"", "\\", "a,b", "é\n"].shuffled(using: &random)
        let keys = texts.prefix(.random(in: 0...3, using: &random))
        switch Int.random(in: 0...(depth > 0 ? 10 : 4), using: &random) {
        case 0: return .null
        case 1: return .bool(.random(using: &random))
        case 2: return .integer(.random(in: .min ... .max, using: &random))
        case 3: return .number(0.25)
        case 4: return .string(texts[0])
        case 5...7: return .array(keys.map { _ in draw(depth - 1, &random) })
        default:
            let fields = keys.map { ($0, draw(depth - 1, &random)) }
            return .object(Dictionary(uniqueKeysWithValues: fields))
        }
    }

    @Test func `any value comes back as it was`() throws {
        for seed in 0..<300 as Range<UInt64> {
            var random = SplitMix64(seed: seed)
            let value = draw(4, &random)
            #expect(try again(value) == value, "seed \(seed)")
        }
    }

    @Test func `every character and the largest numbers come back`() throws {
        let texts = (0...255).map { String(Unicode.Scalar($0 as UInt8)) } + ["\u{2028}", "📰"]
        #expect(try again(texts + [texts.joined()]) == texts + [texts.joined()])
        #expect(try again([UInt64.max]) == [.max] && again([Int.min]) == [.min])
        #expect(throws: EncodingError.self) { try JSONWriter.bytes(of: [Double.infinity]) }
    }
}
