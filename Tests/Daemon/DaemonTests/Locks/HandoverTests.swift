import BylineClient
import TestSupport
import Testing
import Vocabulary

@Suite(.long) struct HandoverTests {
    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `give bypasses the line, and a competing claim is refused`(policy: LockPolicy) async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus", policy: policy)
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        try await ada.hold("story")
        let wait = try await TestWait(grace, for: "story")
        let given = try await ada.json("give story Linus")
        #expect(given.outcome == .given && given.next?.editor == "Linus")
        try await ada.byline("claim story", exits: 3)
        try await office.agree(that: "Linus", holds: "story")
        #expect(try await linus.release("story").next?.editor == "Grace")
        try await office.agree(that: "Grace", holds: "story")
        #expect(try await wait.end()?.outcome == .held)
    }

    @Test func `a closed laptop keeps its unsaved article until somebody takes it`() async throws {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        try await ada.hold("story")
        try await ada.byline("unsaved story")
        try await ada.byline("away 'lunch, back at 14:00'")
        try await grace.byline("who", saying: "away: \"lunch, back at 14:00\"  story (unsaved)")
        try await grace.byline("claim story", exits: 3, saying: "lunch, back at 14:00")
        let wait = try await TestWait(linus, for: "story")
        await ada.suspend(isAnnounced: false)
        await office.advance(by: .seconds(22))
        try await grace.byline("locks", saying: "unsaved, offline")
        try await grace.byline(
            "claim story", exits: 3, saying: "has unsaved changes in story (on host-1, since")
        #expect(try await wait.says("has unsaved changes in story"))
        try await grace.byline("take story --yes", saying: "remain on host-1")
        try await grace.byline("saved story --revision 9")
        await ada.wake(isAnnounced: false)
        await ada.plugIn(isNoticed: false)
        try await office.agree()
        try await ada.byline("notices --keep", saying: "Grace has saved revision 9 since")
        try await ada.byline("claim weather")
        #expect(try await !grace.byline("who").contains("away"))
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `several articles move together, with their notes`(policy: LockPolicy) async throws {
        let office = try await TestOffice("Ada", "Grace", policy: policy)
        let ada = office.ada
        let grace = office.grace
        try await ada.byline("claim a c")
        try await grace.byline("who", saying: "a, c")
        try await grace.byline("claim a b c", exits: 3, saying: "`byline ask a`", "`byline ask c`")
        try await ada.byline("release a b", exits: 3)
        #expect(
            try await office.values { try await $0.client.locks().map(\.article) } == [["a", "c"]])
        try await grace.byline("claim a b --wait", exits: 64)
        try await ada.byline("release a c --note 'check the numbers'")
        try await grace.byline("locks", saying: "No article is held")
        let claimed = try await grace.byline("claim a b c")
        #expect(claimed.ranges(of: "left a note: \"check the numbers\"").count == 2)
        try await grace.byline("give --all Ada --note done")
        try await ada.byline("why b", saying: "left a note: \"done\"")
    }
}
