import BylineClient
import TestSupport
import Testing

/// Mia is a guest on Grace's machine.
@Suite(.long) struct GuestFileTests {
    private let story = "Articles/story.md"
    private let office: TestOffice

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        try await office.join("Mia", asGuestOf: office.grace)
        await office.advance(by: .seconds(6))
    }

    @Test func `a guest's activity is unknown, so a take-over needs confirmation`() async throws {
        try await office.mia.claim(story)
        await office.advance(by: .seconds(125))
        #expect(try await office.ada.lock(of: story).map { $0.activity == nil } == true)
        #expect(try await office.ada.perform(.take, story).refusal == .needsConfirmation)
    }

    @Test func `articles that a guest claimed or was given stay hers after she disconnects`()
        async throws
    {
        try await office.mia.claim("idea")
        try await office.ada.claim(story)
        try await office.ada.perform(.give, story) { $0.to = "Mia" }
        await office.mia.stop()
        await office.advance(by: .seconds(45))
        for article in ["idea", story] {
            #expect(try await office.ada.claim(article).refusal == .unsaved)
        }
    }

    @Test func `a guest's lock counts as unchanged once her CMS page reports no changes`()
        async throws
    {
        try await office.mia.claim("idea")
        let page = try await office.mia.openSession()
        try await office.mia.claim("idea") { $0.session = page.id }
        try await office.mia.reportChanges("idea") {
            $0.session = page.id
            $0.changes = .unchanged
        }
        #expect(try await office.ada.lock(of: "idea")?.changes?.state == .unchanged)
    }

    @Test(arguments: [false, true])
    func `a local copy is reported as possibly old only until a guest's save has arrived`(
        isSynced: Bool
    ) async throws {
        let ada = try await TestDesk(office.ada, .copy)
        let host = try await TestDesk(office.grace, .copy)
        try await office.mia.claim(story)
        try host.sh("echo Two. >> story.md")
        try await office.mia.saved(story)
        try await office.mia.release(story)
        if isSynced { try ada.download("story.md", from: host) }
        // A write in the same tick of the kernel's clock as her claim would count as Ada's.
        try ada.sh("sleep 0.02")
        try await office.ada.claim(story)
        await office.watch(ada, host)
        #expect(
            ada.alerts.map { $0.text.contains("may not have reached") } == (isSynced ? [] : [true]))
        try ada.download("story.md", from: host)
        await office.watch(ada, host)
        #expect(ada.alerts.map(\.name) == (isSynced ? [] : [.fileStale, .fileArrived]))
        #expect(host.alerts.isEmpty)
    }

    @Test(arguments: [false, true])
    func `Word's marker alerts the holder, unless it may belong to a guest's article`(
        isExplained: Bool
    )
        async throws
    {
        let desk = try await TestDesk(
            office.ada, files: ["01 Editorial.docx", "02 Editorial.docx"])
        try await office.ada.claim("Articles/01 Editorial.docx")
        if isExplained { try await office.mia.claim("Articles/02 Editorial.docx") }
        await office.watch(desk, for: .seconds(1))
        try desk.sh(#"printf '\002Jo%159s' '' > '~$ Editorial.docx'"#)
        await office.watch(desk)
        #expect(
            desk.alerts.map { $0.text.contains("may instead be Articles/02") }
                == (isExplained ? [] : [true]))
        let open = try await office.ada.client.folders().folders.flatMap(\.openOutside)
        #expect(open.map(\.alternatives) == (isExplained ? [] : [["Articles/01 Editorial.docx"]]))
    }
}
