import APITestSupport
import BylineClient
import Foundation
import Testing

/// Tests the responses that have a custom `encode(to:)`.
@Suite struct AnswerEncodingTests {
    private func object(_ value: some Encodable) throws -> [String: Any] {
        try #require(JSONSerialization.jsonObject(with: APICoding.encode(value)) as? [String: Any])
    }

    @Test func `an unsuccessful response repeats its text as message`() throws {
        #expect(try object(LockAnswer(.refused, "no", lock: nil))["message"] as? String == "no")
        #expect(try object(CheckAnswer(.stale, "no", lock: nil))["message"] as? String == "no")
        #expect(try object(LockAnswer(.held, "yes", lock: nil))["message"] == nil)
        #expect(try object(CheckAnswer(.current, "yes", lock: nil))["message"] == nil)
        let error = try object(APIError(.limit, "too many"))
        #expect([error["message"], error["detail"]] as? [String] == ["too many", "too many"])
    }

    @Test func `an asked event omits seconds instead of encoding null`() throws {
        let keys = try object(Event(.asked, "may I?", of: "a")).keys
        #expect(keys.contains("message") && !keys.contains("seconds"))
    }

    @Test func `an event encodes all of its fields`() throws {
        let (ada, noon) = (Sample.ada, Sample.noon)
        let emission = Emission(id: "1-aa", stamp: 1, by: ada, at: noon, window: false)
        let event = Event(.lost, "text", of: "a") {
            ($0.desk, $0.why, $0.message, $0.notice, $0.session) = ("b", "c", "d", "e", "f")
            ($0.lock, $0.by, $0.member, $0.to) = (Sample.lock("a", ada), ada, ada, ada)
            ($0.reason, $0.answer, $0.goesOn) = (.tie, .later, .here)
            ($0.since, $0.at, $0.seconds, $0.gap) = (noon, noon, 1, true)
            ($0.notices, $0.articles, $0.unverified) = (["g"], ["h"], ["i"])
            $0.textTime = TextTime(noon, length: 5)
            ($0.sessions, $0.hosts, $0.undoUntil) = (["j"], ["k"], noon)
            ($0.line, $0.presence, $0.locks, $0.actions) = ([], [], [], [])
            ($0.saves, $0.conflict, $0.editorText) = ([], true, "Text.")
            ($0.ifUnanswered, $0.changes, $0.savedBy, $0.takenBack) = (.kept, .saved, $0.by, true)
            $0.action = EmittedAction("a/b", emission, saying: Data("{}".utf8))
            $0.daemon = DaemonSummary(
                name: "l", policy: "m", cutOff: false, version: "n", instance: "o", warnings: [])
        }
        #expect(try object(event).count == Mirror(reflecting: event).children.count)
        #expect(try APICoding.decode(Event.self, from: APICoding.encode(event)) == event)
    }
}
