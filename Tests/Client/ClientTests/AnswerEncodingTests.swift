import APITestSupport
import BylineClient
import Foundation
import Testing

/// Tests the responses that have a custom `encode(to:)`.
@Suite struct AnswerEncodingTests {
    private func object(_ value: some Encodable) throws -> [String: Any] {
        try #require(JSONSerialization.jsonObject(with: APICoding.encode(value)) as? [String: Any])
    }

    @Test func `an error gives its message as detail`() throws {
        let error = try object(APIError(.limit, "too many"))
        #expect(error["detail"] as? String == "too many" && error["message"] == nil)
    }

    @Test func `an asked event omits seconds instead of encoding null`() throws {
        let keys = try object(Event(.asked, "may I?", of: "a")).keys
        #expect(keys.contains("message") && !keys.contains("seconds"))
    }

    @Test func `an event encodes all of its fields`() throws {
        let ada = Sample.ada
        let noon = Sample.noon
        let emission = Emission(id: "1-aa", stamp: 1, by: ada, at: noon, window: false)
        let event = Event(.lost, "text", of: "a") {
            $0.desk = "b"
            $0.why = "c"
            $0.message = "d"
            $0.notice = "e"
            $0.session = "f"
            $0.lock = Sample.lock("a", ada)
            $0.by = ada
            $0.member = ada
            $0.to = ada
            $0.reason = .tie
            $0.answer = .later
            $0.goesOn = .here
            $0.since = noon
            $0.at = noon
            $0.seconds = 1
            $0.gap = true
            $0.notices = ["g"]
            $0.articles = ["h"]
            $0.unverified = ["i"]
            $0.textTime = TextTime(noon, offset: 0, length: 5)
            $0.sessions = ["j"]
            $0.hosts = ["k"]
            $0.undoUntil = noon
            $0.line = []
            $0.presence = []
            $0.locks = []
            $0.actions = []
            $0.saves = []
            $0.conflict = true
            $0.editorText = "Text."
            $0.ifUnanswered = .kept
            $0.changes = .saved
            $0.savedBy = $0.by
            $0.takenBack = true
            $0.alert = 1
            $0.keptVersion = true
            $0.action = EmittedAction("a/b", emission, saying: Data("{}".utf8))
            $0.daemon = DaemonSummary(
                name: "l", policy: "m", cutOff: false, version: "n", instance: "o", warnings: [])
        }
        let sent = Mirror(reflecting: event).children.filter {
            !["offers", "lostText"].contains($0.label)
        }
        #expect(try object(event).count == sent.count)
        #expect(try APICoding.decode(Event.self, from: APICoding.encode(event)) == event)
    }
}
