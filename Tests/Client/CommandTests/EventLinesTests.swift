import BylineClient
import Testing

@testable import byline

/// What Max's `byline watch` prints about two colleagues.
@Suite struct EventLinesTests {
    private let ada = Holder(member: "a", editor: "Ada", device: "desk", isSelf: false)
    private let grace = Holder(member: "g", editor: "Grace", device: "desk", isSelf: false)

    private func event(_ name: EventName, heldBy holder: Holder?, line: [Holder] = []) -> Event {
        Event(name, name.rawValue, of: "budget") {
            $0.line = line.map { Waiter(who: $0) }
            $0.to = grace
            $0.lock = holder.map {
                Lock(
                    article: "budget", state: .held, holder: $0, term: 1, token: 1, claim: "1",
                    since: Timestamp(milliseconds: 0), established: true)
            }
        }
    }

    private func printed(_ events: Event...) -> [String] {
        var lines = EventLines()
        return events.compactMap { lines.line(for: $0) }
    }

    @Test func `a hand-over is one line`() {
        let lines = printed(
            event(.line, heldBy: ada, line: [grace]), event(.offered, heldBy: nil),
            event(.claimed, heldBy: grace), event(.line, heldBy: grace))
        #expect(lines == ["Line.", "Offered."])
    }

    @Test func `a claim by somebody else after a hand-over is printed`() {
        let lines = printed(event(.offered, heldBy: nil), event(.claimed, heldBy: ada))
        #expect(lines == ["Offered.", "Claimed."])
    }

    @Test func `a waiter who begins to ask is printed`() {
        var request = event(.line, heldBy: ada)
        request.line = [Waiter(who: grace, asks: true)]
        #expect(printed(event(.line, heldBy: ada, line: [grace]), request, request).count == 2)
    }

    @Test func `the user's own claim is printed, also if it lasts until opened`() {
        let max = Holder(member: "m", editor: "Max", device: "desk", isSelf: true)
        var claim = event(.claimed, heldBy: max)
        claim.lock?.untilOpened = true
        #expect(printed(claim) == ["Claimed."])
    }

    @Test func `a colleague who stops waiting is printed`() {
        let lines = printed(event(.line, heldBy: ada, line: [grace]), event(.line, heldBy: ada))
        #expect(lines.count == 2)
    }
}
