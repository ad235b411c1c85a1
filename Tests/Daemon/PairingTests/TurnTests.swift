import BylineClient
import Pairing
import Testing
import Vocabulary

@Suite struct TurnTests {
    private let greeting: Greeting

    init() throws {
        let name = try Text("Ada", limit: 128)
        greeting = Greeting(
            newsroom: Array(repeating: 5, count: 16), name: name,
            admin: Party(editor: name, device: name))
    }

    /// Whether she still waits after this failure, if the door with the key 1 was busy before.
    private func keepsWaiting(
        after failure: PairingFailure, at stage: Visitor.Stage, key: [UInt8]? = [1],
        seconds: Int = 1
    ) -> Bool {
        var turn = Turn()
        let began = turn.waits(after: .busy, at: .committed(greeting), doorKey: [1], now: .zero)
        return began && turn.waits(after: failure, at: stage, doorKey: key, now: .seconds(seconds))
    }

    @Test func `she waits at a busy door for five minutes`() {
        #expect(keepsWaiting(after: .busy, at: .committed(greeting), seconds: 299))
        #expect(!keepsWaiting(after: .busy, at: .committed(greeting), seconds: 300))
    }

    @Test func `a closed door counts as busy only while she waits, and before her commitment`() {
        #expect(keepsWaiting(after: .closed, at: .connected, key: nil))
        #expect(!keepsWaiting(after: .closed, at: .committed(greeting)))
        var turn = Turn()
        let waits = turn.waits(after: .closed, at: .connected, doorKey: nil, now: .zero)
        #expect(!waits)
    }

    @Test func `she does not return after the door's nonce, or to another key`() throws {
        let digits = try #require(Digits(typed: "123456"))
        #expect(!keepsWaiting(after: .busy, at: .showing(greeting, digits)))
        #expect(!keepsWaiting(after: .busy, at: .committed(greeting), key: [2]))
    }
}
