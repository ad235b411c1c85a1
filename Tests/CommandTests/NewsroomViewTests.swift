import BylineClient
import Testing

@testable import byline

@Suite struct NewsroomViewTests {
    private func screen(members count: Int) -> [String] {
        var view = NewsroomView()
        view.members = (1...count).map {
            let name = "Colleague \($0) with a name that fills more than half a line"
            let who = Holder(member: "\($0)", editor: name, device: "host", isSelf: false)
            return Presence(who, state: .here, editing: [], lastHeard: nil)
        }
        view.log = ["the last event"]
        return view.lines(within: (24, 80), now: Timestamp(milliseconds: 0))
    }

    @Test(arguments: [8, 18, 19, 40])
    func `the live watch uses its room for names, and counts the rest`(count: Int) {
        let lines = screen(members: count)
        let named = lines.count { $0.hasPrefix("Colleague") }
        #expect(named == min(count, 18) && lines.last == "the last event")
        #expect(lines.contains { $0.hasSuffix("and \(count - named) more") } == (named < count))
    }
}
