import BylineClient
import TestSupport
import Testing

@Suite(.long, .timeLimit(.minutes(5))) struct AlertCommandTests {
    private let story = "Articles/story.md"

    @Test(arguments: ["notices", "release Articles/story.md"])
    func `advice to reload ends when she has read it, or has closed the article`(line: String)
        async throws
    {
        let ada = try await TestOffice("Ada").ada
        try await ada.hold(story)
        var alert = FileAlert(.fileStale, article: story, text: "reload the file")
        alert.endsWhenRead = true
        try await ada.client.alert(alert)
        try await ada.byline("", saying: "Reload the file")
        try await ada.byline(line)
        #expect(try await !ada.byline("").contains("Reload"))
    }

    @Test func `a warning of a missing save outlasts its reading`() async throws {
        let ada = try await TestOffice("Ada").ada
        try await ada.hold(story)
        try await ada.client.alert(FileAlert(.fileStale, article: story, text: "wait for it"))
        try await ada.byline("notices")
        try await ada.byline("", saying: "Wait for it")
    }

    @Test func `the note of a gift is shown until she has read it`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        try await office.ada.hold(story)
        try await office.ada.byline("give \(story) Grace --note 'check the quotes'")
        await office.advance(by: .seconds(1))
        try await office.grace.byline("", saying: "check the quotes")
        try await office.grace.byline("notices", saying: "check the quotes")
        #expect(try await !office.grace.byline("").contains("check the quotes"))
    }
}
