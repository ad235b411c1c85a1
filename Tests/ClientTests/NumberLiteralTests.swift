import Foundation
import Newsroom
import Testing

@testable import BylineClient

/// Numbers in applications' actions are not rounded or rewritten.
@Suite struct NumberLiteralTests {
    private func copied(_ json: String) throws -> String {
        let value = try APICoding.decodeVerbatim(JSONValue.self, from: Data(json.utf8))
        return String(decoding: try APICoding.encode(value), as: UTF8.self)
    }

    @Test(arguments: [
        "18446744073709551615", "-9223372036854775809", "[1.0,1.10,-0,1E+2,1e400,7]",
        #"{"a":0.1234567890123456789012345678901234567890123,"b":"1.0 \" 2.50\\"}"#,
    ])
    func `a JSON number keeps its exact digits through decoding and encoding`(json: String) throws {
        #expect(try copied(json) == json)
    }

    @Test(arguments: ["{1.5:2}", "[1.]", "[01.5]", "[1e]", "[-]", "[1.5.5]", #"["a"#])
    func `invalid JSON stays invalid`(json: String) {
        #expect(throws: DecodingError.self) { try copied(json) }
    }

    @Test func `an event's JSON is not rewritten if its payload and meta have only small integers`()
    {
        let json = Data(#"{"payload":{"a":[1,2]},"seconds":1.5,"b":{"meta":1},"c":"meta"}"#.utf8)
        #expect(NumberLiterals.wrap(json, everywhere: false) == json)
    }

    @Test func `the client and the core agree on an action's size limit`() {
        #expect(Limits.actionBytes == NewsroomLimits.actionPayloadBytes)
    }
}
