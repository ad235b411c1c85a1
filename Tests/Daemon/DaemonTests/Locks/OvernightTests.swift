import BylineClient
import TestSupport
import Testing

/// What editors are told who have worked at different times, and then meet.
@Suite(.long) struct OvernightTests {
    private let articles = ["closed", "reopened", "open"]

    /// The first machine keeps three articles overnight. The second cannot know, and saves them.
    /// A third, if there is one, tells the first, because the second has left by then.
    private func saveBehindHerBack(in office: TestOffice) async throws {
        let late = office.machines[0]
        let early = office.machines[1]
        for machine in office.machines.dropFirst() { await machine.shutDown() }
        await office.advance(by: .seconds(30))
        for article in articles { try await late.hold(article) }
        await office.advance(by: .seconds(30))
        await late.shutDown()
        try await early.boot()
        await office.advance(by: .seconds(30))
        for article in articles {
            try await early.hold(article)
            try await early.saved(article) { $0.revision = "r1" }
        }
        for article in articles.prefix(2) { try await early.release(article) }
        try await early.hold("reopened")
        await office.advance(by: .seconds(1))
        if let witness = office.machines.dropFirst(2).first {
            try await witness.boot()
            await office.advance(by: .seconds(10))
            await early.shutDown()
            await office.advance(by: .seconds(60))
        }
        try await late.boot()
        await office.advance(by: .seconds(30))
    }

    @Test(arguments: [false, true])
    func `a holder is told once of each save, and her notices survive a restart`(hasLeft: Bool)
        async throws
    {
        let office = try await TestOffice("Ada", "Grace")
        if hasLeft { try await office.join("Linus") }
        try await saveBehindHerBack(in: office)
        try await office.ada.restart(isCrash: true)
        await office.advance(by: .seconds(30))
        let notices = try await office.ada.notices
        let surelyKept = hasLeft ? "closed" : "open"
        #expect(try await office.ada.holder(of: surelyKept) == "Ada")
        for article in articles {
            let isKept = try await office.ada.holder(of: article) == "Ada"
            let told = notices.filter { $0.article == article && $0.by?.editor == "Grace" }
            #expect(told.map(\.name) == [isKept ? .overlapped : .lost], "\(article)")
        }
    }

    @Test func `a save on her linked machine is called hers`() async throws {
        let office = try await TestOffice("Noor", "Noor")
        try await office.machines[0].byline("devices --add host-2")
        try await office.machines[1].byline("devices --add host-1")
        await office.advance(by: .seconds(5))
        try await saveBehindHerBack(in: office)
        let notices = try await office.machines[0].notices
        let notice = try #require(notices.first { $0.article == "open" })
        #expect(notice.text.hasPrefix("you also worked on open on host-2"), "\(notice.text)")
        #expect(notice.editorText?.hasPrefix("You also worked on open on host-2") == true)
    }

    @Test(arguments: [false, true])
    func `the advice of a loss to a sleeping laptop gets her the article`(isUnsaved: Bool)
        async throws
    {
        let office = try await TestOffice("Ada", "Bo", "Cy")
        let ada = office.ada
        let bo = office.bo
        let cy = office.cy
        await ada.shutDown()
        try await cy.hold("story")
        try await cy.reportChanges("story") { $0.changes = isUnsaved ? .unsaved : .unchanged }
        await office.advance(by: .seconds(30))
        await cy.suspend(isAnnounced: false)
        await bo.shutDown()
        await office.advance(by: .seconds(60))
        try await ada.boot()
        await office.advance(by: .seconds(30))
        try await ada.hold("story")
        try await bo.boot()
        try await office.advance(until: "Ada loses") { !ada.events(.lost).isEmpty }

        let loss = try #require(ada.events(.lost).first)
        let advice = try #require(loss.editorText)
        #expect(advice.hasPrefix("You lost story: Cy ") && !advice.contains("Wait"), "\(advice)")
        #expect(advice.contains("unsaved changes") == isUnsaved)
        _ = try await ada.perform(.wait, "story")
        await office.advance(by: .seconds(60))
        #expect(try await ada.holder(of: "story") == (isUnsaved ? "Cy" : "Ada"))
        if isUnsaved { try await ada.hold("story", by: .take) }
    }
}
