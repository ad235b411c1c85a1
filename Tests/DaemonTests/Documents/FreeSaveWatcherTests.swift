import BylineClient
import TestSupport
import Testing

@testable import DocumentIO
@testable import Folders

/// Real watchers and the kernel's events, for programs that leave no marker.
@Suite(.long, .timeLimit(.minutes(5))) struct FreeSaveWatcherTests {
    private static let seesReads = Fanotify {} != nil
    private let story = "Articles/story.md"
    private let office: TestOffice
    private let ada, grace: TestDesk

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        ada = try await TestDesk(office.ada, .copy)
        grace = try await TestDesk(office.grace, .copy)
    }

    private func run(_ script: String, on desk: TestDesk) async throws {
        try desk.sh(script)
        await office.watch(ada, grace)
    }

    private func kept(on desk: TestDesk, _ article: String? = nil) -> [String] {
        VersionStore(in: desk.machine.home.state).versions(of: article ?? story).map {
            "\($0.reason) \(Files.text(of: $0.path)?.trimmed ?? "")"
        }
    }

    /// Grace opens the article, and Ada's save then reaches her copy.
    private func deliverAdasSave() async throws {
        try await run("cat story.md", on: grace)
        try await run("echo Ada. > story.md", on: ada)
        // Syncthing reads the old file first.
        try grace.sh("cat story.md")
        try grace.download("story.md", from: ada)
        await office.watch(ada, grace)
    }

    @Test(
        .enabled(if: seesReads, "needs fanotify"),
        arguments: [
            "echo Grace. > story.md", "echo Grace. > .out; mv .out story.md",
            "echo Grace. > story.md.7; rm story.md; mv story.md.7 story.md",
        ])
    func `a save over an unread text alarms both editors once`(save: String) async throws {
        try await deliverAdasSave()
        try await run(save, on: grace)
        try await run("echo Again. > story.md", on: grace)
        #expect(grace.alerts.map { $0.text.contains("may have replaced") } == [true])
        #expect(ada.alerts.map { $0.text.contains("Grace") } == [true])
        #expect(kept(on: ada) == ["saved Ada.", "replaced Ada."])
        #expect(try await office.ada.client.locks().isEmpty)

        let restarted = try await TestDesk(office.ada, .copy)
        await office.watch(restarted)
        #expect(restarted.alerts.count == 1 && kept(on: ada).count == 2)
    }

    @Test(arguments: [
        "cat story.md; echo Grace. > story.md", "sed -i s/Ada/Grace/ story.md",
        "echo Grace. >> story.md", "echo Ada. > story.md",
    ])
    func `a save that has the newer text is kept, and alarms nobody`(save: String) async throws {
        try await deliverAdasSave()
        try await run(save, on: grace)
        #expect(ada.alerts.isEmpty && grace.alerts.isEmpty && kept(on: grace).count == 1)
    }

    @Test(arguments: [
        "touch story.md", "rm story.md; echo Git. > story.md", "echo New. > new.md",
        "mv story.md new.md", "for n in a b c story; do echo Bulk. > $n.md; done",
    ])
    func `other changes are no saves`(script: String) async throws {
        try await deliverAdasSave()
        try await run(script, on: grace)
        #expect(kept(on: grace) + kept(on: grace, "Articles/new.md") == [])
        #expect(ada.alerts.isEmpty && grace.alerts.isEmpty)
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `a claim by hand advises a reload of an unread text`() async throws {
        try await deliverAdasSave()
        try await office.grace.hold(story)
        await office.watch(ada, grace)
        #expect(grace.alerts.map { $0.text.contains("reload it") } == [true])
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `a search through other files does not hide the overwrite`() async throws {
        try await run("mkdir old; for n in $(seq 300); do echo $n > old/$n.md; done", on: grace)
        try await deliverAdasSave()
        try await run("grep -r 7 old", on: grace)
        try await run("echo Grace. > story.md", on: grace)
        #expect(grace.alerts.count == 1)
    }
}
