import Foundation
import Newsroom
import Replication
import Testing

@testable import BylineClient

/// An application's JSON is checked once, and then carried as text.
@Suite struct JSONTextTests {
    private func checked(_ json: String) throws -> String {
        try JSONText(checking: json.utf8).description
    }

    private func nested(_ depth: Int) -> String {
        String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
    }

    @Test(arguments: [
        "18446744073709551615", "-9223372036854775809", "[1.0,1.10,-0,1E+2,1e400,7]",
        #"{"b":0.1234567890123456789012345678901234567890123,"a":"1.0 \" 2.50\\"}"#,
        #"["\u0000\u001f\b\f\n\r\t",{},[],null,true,false]"#,
    ])
    func `numbers and the order of keys survive decoding and encoding`(json: String) throws {
        let text = try APICoding.decode([JSONText].self, from: Data("[\(json)]".utf8))
        #expect(String(decoding: try APICoding.encode(text), as: UTF8.self) == "[\(json)]")
    }

    @Test func `white space and needless escapes are removed`() throws {
        let json = "\r\n{ \"a\\/b\" :\t[ \"\\u00e9\\ud83d\\uddde\\u0022\" , ] }\n"
        #expect(try checked(json) == #"{"a/b":["é🗞\""]}"#)
    }

    @Test(arguments: [
        "", " ", "{1.5:2}", "[1.]", "[01.5]", "[1e]", "[-]", "[1.5.5]", #"["a"#, "[,]", "[1,,2]",
        "1 2", "{\"a\"}", "{\"a\":}", "nul", "\"\n\"", #""\x""#,
        #""\u12""#, "[}", "{]", "[1]]",
    ])
    func `invalid JSON is refused`(json: String) {
        let problem = #expect(throws: JSONText.Problem.self) { try checked(json) }
        #expect(problem?.cause.hasPrefix("is not JSON: line 1 needs") == true)
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func `a missing comma is reported with its line`(lineEnd: String) {
        let json = ["{", #""a": 1"#, #""b": 2"#, "}"].joined(separator: lineEnd)
        #expect(throws: JSONText.Problem.notJSON(expected: "a comma or }", line: 3)) {
            try checked(json)
        }
    }

    @Test(arguments: [#""\ud83d""#, #""\udc00\ud83d""#])
    func `half of a surrogate pair is refused as such`(json: String) {
        #expect(throws: JSONText.Problem.loneSurrogate) { try checked(json) }
    }

    @Test func `invalid UTF-8 and endless nesting are refused`() {
        #expect(throws: JSONText.Problem.notUTF8) { try JSONText(checking: [0x22, 0xff, 0x22]) }
        #expect(throws: JSONText.Problem.notUTF8) { try checked("{\0}\0") }
        #expect(throws: JSONText.Problem.tooDeep(limit: 512)) { try checked(nested(50_000)) }
        let error = #expect(throws: DecodingError.self) {
            try APICoding.decode(LockRequest.self, from: .init(nested(30_000).utf8))
        }
        #expect("\(error, default: "")".contains("more than 512 levels"))
    }

    @Test(arguments: [
        (#"{"type":"a","payload":null,"other":1}"#, #"{"payload":null}"#),
        (#"{"meta":{"byline":1,"a":2,"\u0062yline":3},"error":null}"#, #"{"meta":{"a":2}}"#),
        (#"{"meta":{"byline":1},"meta":{"byline":2},"error":true}"#, #"{"error":true}"#),
    ])
    func `an action's content has only its own fields, and cannot name an author`(
        action: String, content: String
    ) throws {
        #expect(try JSONText(checking: action.utf8).actionContent().description == content)
    }

    @Test(arguments: ["", "[1]", #"{"payload":1}}"#, #"{"meta":1}"#, "{\"payload\":1}\n\ndata: {}"])
    func `a peer's invalid action arrives without content`(payload: String) throws {
        let member = MemberID(try #require(Bytes32(hex: String(repeating: "1", count: 64))))
        let action = ApplicationAction(
            id: StampID(lamport: .zero, member: member), type: try Text("a", limit: 1),
            payload: Array(payload.utf8), emitted: .unknown)
        #expect(action.content == .noContent)
    }

    @Test func `a context is refused if a released client could not read it`() throws {
        func context(_ json: String) throws { _ = try JSONText(checking: json.utf8).claimContext() }
        try context(nested(60))
        try context(#"["1e400",0e999,1e308,5e-324]"#)
        #expect(throws: JSONText.Problem.tooDeep(limit: 60)) { try context(nested(61)) }
        for json in ["1e400", #"{"a":[1,-1e400]}"#, "[1e-400]"] {
            #expect(throws: JSONText.Problem.numberOutOfRange) { try context(json) }
        }
    }

    @Test(arguments: [
        "[1e400]", String(repeating: "[", count: 99) + String(repeating: "]", count: 99),
    ])
    func `an older daemon's unreadable context costs no lock`(context: String) throws {
        let holder = Holder(member: "1", editor: "Ada", device: "desk", isSelf: false)
        var lock = Lock(
            article: "story", state: .held, holder: holder, term: 1, token: 1, claim: "1-1",
            since: Timestamp(milliseconds: 0), established: true)
        lock.opaqueContext = OpaqueContext(try JSONText(checking: context.utf8))
        let json = try APICoding.encode([lock, lock])
        #expect(try APICoding.decode([Lock].self, from: json).map(\.article) == ["story", "story"])
        #expect(try JSONDecoder().decode([Lock].self, from: json).map(\.context) == [nil, nil])
    }

    @Test func `the client and the core agree on an action's size limit`() {
        #expect(Limits.actionBytes == NewsroomLimits.actionPayloadBytes)
    }

    @Test func `a byte order mark is skipped, and costs no digit`() throws {
        let data = Data("\u{feff}{\"n\":0.12345678901234567890123}".utf8)
        let fields = try APICoding.decode([String: JSONText].self, from: data)
        #expect(fields["n"]?.description == "0.12345678901234567890123")
    }

    @Test(arguments: [#"\ud83d"#, #"\ud83d\n"#, #"\ud83d\u0041"#, #"\ude00"#])
    func `half of a surrogate pair is named as the cause`(escape: String) {
        let error = #expect(throws: DecodingError.self) {
            try APICoding.decode([String: JSONText].self, from: Data("{\"a\":\"\(escape)\"}".utf8))
        }
        #expect(String(describing: error).contains("half of a surrogate pair"))
    }

    @Test func `a Latin-1 byte is named as the cause`() {
        let data = Data(Array(#"{"a":"caf"#.utf8) + [0xE9] + Array(#""}"#.utf8))
        let error = #expect(throws: DecodingError.self) {
            try APICoding.decode([String: JSONText].self, from: data)
        }
        #expect(String(describing: error).contains("not UTF-8"))
    }
}
