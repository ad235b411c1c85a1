import BylineClient
import TestSupport
import Testing
import Vocabulary

/// Answers stay true and legible, whatever colleagues are called and write.
@Suite(.long, .timeLimit(.minutes(3))) struct NamesAndNotesTests {
    @Test(arguments: ["Bo", "bo"])
    func `a colleague with a namesake is named with her machine`(namesake: String) async throws {
        let office = try await TestOffice("Ada", "Bo", namesake)
        try await office.machines[1].hold(
            "a-story-with-a-name-that-leaves-little-room-for-its-holder")
        try await office.machines[1].hold("ferry")
        try await office.ada.byline("claim ferry", exits: 3, saying: " on host-2 ")
        let overview = try await office.ada.byline("")
        #expect(overview.ranges(of: "on host-2").count == 3, "\(overview)")
        #expect(try await office.ada.snapshot.text.contains(" on host-3"))
    }

    @Test func `a right-to-left name asks legibly`() async throws {
        let office = try await TestOffice("Ada", "\u{5E9}\u{5E8}\u{5D4}")
        try await office.ada.hold("ferry")
        try await office.machines[1].perform(.ask, "ferry")
        let overview = try await office.ada.byline("", saying: "\u{5D4} would like ferry")
        #expect(!overview.contains("\u{FFFD}"))
    }

    @Test func `direction marks do not shift the place of a time`() {
        let words = Wording(terminalAbout: "", now: Timestamp(milliseconds: 0))
        let place = words.place(of: words.now) { "a\u{200F}\u{200E}b " + $0.time(words.now) }
        #expect(place?.offset == 3)
    }

    @Test(arguments: [true, false])
    func `a full disk withholds a release only under quorum, and the answer says so`(isQuorum: Bool)
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", policy: isQuorum ? .quorum : .advisory)
        for article in ["ferry", "budget"] { try await office.ada.hold(article) }
        await office.ada.setDisk(.full)
        try await office.ada.release("budget")
        await office.advance(by: .seconds(1))
        let answer = try await office.ada.release("ferry")
        await office.advance(by: .seconds(1))
        #expect((try await office.grace.lock(of: "ferry") != nil) == isQuorum)
        #expect(answer.text.contains("only when there is room") == isQuorum)
        #expect(answer.text.contains("It is free") != isQuorum)
    }
}
