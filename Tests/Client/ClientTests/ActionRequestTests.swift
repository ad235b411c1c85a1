import BylineClient
import Foundation
import Testing

@Suite struct ActionRequestTests {
    @Test func `a missing payload differs from a null payload`() throws {
        for json in [#"{"type":"a"}"#, #"{"payload":null,"type":"a"}"#] {
            let request = try APICoding.decode(ActionRequest.self, from: Data(json.utf8))
            #expect(String(decoding: try APICoding.encode(request), as: UTF8.self) == json)
        }
    }

    @Test func `a payload that is nested too deeply is rejected at any depth`() {
        for depth in [33, 60, 500] {
            for (open, close) in [("[", "]"), (#"{"a":"#, "}")] {
                let value =
                    String(repeating: open, count: depth) + "1"
                    + String(repeating: close, count: depth)
                #expect(throws: DecodingError.self) {
                    try APICoding.decode(
                        ActionRequest.self, from: Data(#"{"type":"a","payload":\#(value)}"#.utf8))
                }
            }
        }
    }
}
