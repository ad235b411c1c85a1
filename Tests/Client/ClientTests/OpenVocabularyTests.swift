import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@Suite struct OpenVocabularyTests {
    @Test func `a newer daemon's unknown values do not break an older client`() throws {
        let event = Data(#"{"event":"weather","text":"it rains","sky":"grey"}"#.utf8)
        let weather = Event(EventName(rawValue: "weather"), "it rains")
        #expect(try APICoding.decode(Event.self, from: event) == weather)
        let answer = Data(#"{"outcome":"perhaps","text":"who knows","why":7}"#.utf8)
        let perhaps = LockAnswer(Outcome(rawValue: "perhaps"), "who knows", lock: nil)
        #expect(try APICoding.decode(LockAnswer.self, from: answer) == perhaps)
    }

    @Test func `a lock has the same keys with and without values`() throws {
        let lock = Lock(
            article: "a", state: .held, holder: Sample.grace, term: 1, token: 4711,
            claim: "4711-bb", since: Sample.noon, established: true,
            seenBy: SeenBy(count: 2, of: 3))
        let event = Event(.claimed, "Grace claimed a", of: "a") { $0.lock = lock }
        let json = String(decoding: try APICoding.encode(event), as: UTF8.self)
        let expected = """
            {"article":"a","desk":null,"event":"claimed","lock":{"activity":null,"article":"a",\
            "claim":"4711-bb","desk":null,"established":true,"holder":{"agent":null,\
            "device":"host-2","editor":"Grace","kind":"person","member":"bb","self":false},\
            "lastActive":null,"lastRevision":null,"line":[],"missing":null,"note":null,\
            "reason":null,"seenBy":{"count":2,"of":3},"since":"2025-11-23T12:00:00.250Z",\
            "state":"held","term":1,"title":null,"token":4711},"text":"Grace claimed a"}
            """
        #expect(json == expected)
    }

    @Test func `control characters in quoted text are replaced`() {
        let note = "\u{1B}]0;owned\u{7}\u{202E}\n"
        #expect(Event(.asked, note).text == "\u{FFFD}]0;owned\u{FFFD}\u{FFFD}\u{FFFD}")
        #expect(LockAnswer(.held, note, lock: nil, warning: note).warning?.contains("\n") == false)
        #expect("grace claimed é".asSentence == "Grace claimed é.")
    }
}
