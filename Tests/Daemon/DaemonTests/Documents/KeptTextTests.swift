import BylineClient
import FileFacts
import FolderIdentity
import SystemAccess
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO
@testable import Documents
@testable import Folders

/// A text that a real watcher has seen is not lost, and its overwrite is reported.
@Suite(.long, .timeLimit(.minutes(5))) struct KeptTextTests {
    private static let seesReads = Fanotify {} != nil
    private static let adas = "One. Ada adds a whole new sentence."
    private let story = "Articles/story.md"
    private let office: TestOffice
    private let grace: TestDesk
    /// By this, commands know that a watcher runs.
    private let watcherLock: SingleInstanceLock?

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        grace = try await TestDesk(office.grace, .copy)
        watcherLock = try SingleInstanceLock(home: office.grace.home)
    }

    private func run(_ script: String, on desk: TestDesk? = nil) async throws {
        try (desk ?? grace).sh(script)
        await office.watch(desk ?? grace)
    }

    /// A script that delivers a command's output, as Syncthing does.
    private func download(_ command: String, to file: String = "story.md") -> String {
        "\(command) > .syncthing.a.tmp; mv .syncthing.a.tmp \(file)"
    }

    private func kept(on desk: TestDesk, _ article: String? = nil) -> [String] {
        VersionStore(in: desk.machine.home.directory).versions(of: article ?? story).map {
            "\($0.reason) \($0.path.text()?.trimmed ?? "")"
        }
    }

    @Test(.enabled(if: seesReads, "needs fanotify"), arguments: ["", "diff", "edit", "guard"])
    func `a guest's overwritten text is kept and reported, also after a command has read it`(
        command: String
    ) async throws {
        try await run("cat story.md")
        try await run(download("echo \(Self.adas)"))
        let path = grace.root + "/story.md"
        let words = [
            "diff": "diff \(path) \(grace.root)/.byline", "edit": "edit \(path) -- true",
            "guard": "guard \(path) --agent linter --for 1s",
        ]
        if let words = words[command] { try await office.grace.byline(words) }
        await office.watch(grace, for: .seconds(20))
        try await run("echo One. Grace replies. > story.md")
        #expect(grace.alerts.map { $0.text.contains("Byline has kept that version") } == [true])
        #expect(kept(on: grace).contains { $0.hasSuffix(Self.adas) })
    }

    @Test(.timed, .enabled(if: seesReads, "needs fanotify"), arguments: [false, true])
    func `her prompt's git status hides no overwrite, and a proper turn stays quiet`(opens: Bool)
        async throws
    {
        try grace.sh("rm -r .stfolder; git init -q; git add story.md")
        let desk = try await TestDesk(office.grace, .copy)
        await office.watch(desk)
        try await run("cat story.md", on: desk)
        // git reads a file whose size it cannot trust.
        try await run("rm story.md; echo \(Self.adas) > story.md; git add story.md", on: desk)
        try await run("touch story.md; git --no-optional-locks status", on: desk)
        if opens { try await run("cat story.md", on: desk) }
        try await run("echo One. Grace replies. > story.md", on: desk)
        #expect(desk.alerts.count == (opens ? 0 : 1))
    }

    @Test func `Save All keeps four files`() async throws {
        try await run("touch 1.md 2.md 3.md")
        try await run("for n in 1 2 3 story; do echo All. > $n.md; done")
        #expect(kept(on: grace) == ["saved All."])
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `a copy goes as soon as the next text arrives`() async throws {
        try await run("cat story.md")
        for number in 1...4 { try await run(download("yes \(number) | head -c 2000000")) }
        #expect(FilePath(office.grace.home.state + "/versions/objects").names.count == 1)
        try await run("echo Grace. > story.md")
        #expect(kept(on: grace).map { $0.prefix(10) } == ["replaced 4", "saved Grac"])
    }

    @Test(arguments: ["mkdir .dropbox.cache", "true", "share"])
    func `where a download looks like a save, both are kept without an alert`(setUp: String)
        async throws
    {
        if setUp != "share" { try grace.sh("rm -r .stfolder; " + setUp) }
        let desk = try await TestDesk(
            setUp == "share" ? office.ada : office.grace, setUp == "share" ? .share : .copy)
        try await run("echo New. > .part; mv .part new.md", on: desk)
        try await run("echo Mine. > story.md", on: desk)
        try await run("echo Mine. Hers. > .part; mv .part story.md", on: desk)
        try await run("echo Mine. Ours. > story.md", on: desk)
        #expect(
            kept(on: desk) == ["written Mine.", "written Mine. Hers.", "written Mine. Ours."])
        #expect(kept(on: desk, "Articles/new.md").isEmpty && desk.alerts.isEmpty)
    }

    @Test func `she is told of her save over a holder who runs no watcher`() async throws {
        try await office.ada.hold(story)
        await office.watch(grace)
        try await run(download("echo Ada."))
        #expect(grace.alerts.isEmpty)
        try await run("echo Grace. > story.md")
        #expect(grace.alerts.map(\.lostText) == [true])
        #expect(kept(on: grace).contains("replaced Ada."))
    }

    @Test func `an overwrite while the holder's watcher is stopped is not her save`() async throws {
        var ada = try await TestDesk(office.ada, .copy)
        let emacs = try ada.launch("emacs")
        try ada.sh("ln -s $(id -un)@$(uname -n).\(emacs.child.pid) '.#story.md'")
        await office.watch(ada, grace)
        try await run("echo Grace. > story.md")
        try ada.download("story.md", from: grace)
        ada = try await TestDesk(office.ada, .copy)
        await office.watch(ada, grace)

        let graces = Array("Grace.\n".utf8).revision
        #expect(try await office.grace.client.revisions(of: story).last?.revision != graces)
        let conflict = try #require(
            ConflictStore(in: office.ada.home.directory).conflict(of: story))
        #expect(conflict.isOpen && conflict.author(of: graces) != .thisEditor)
        #expect(ada.alerts.contains { $0.conflict == true }, "\(ada.alerts.map(\.text))")
        #expect(Set(kept(on: ada)).isSuperset(of: ["opened One.", "conflicting Grace."]))
        withExtendedLifetime(emacs) {}
    }

    @Test func `autosaves in Dropbox leave two versions a minute`() async throws {
        try grace.sh("rm -r .stfolder; mkdir .dropbox.cache")
        let desk = try await TestDesk(office.grace, .copy)
        for word in ["a", "b", "c", "d"] {
            try await run("printf '\(word) ' >> story.md", on: desk)
        }
        #expect(kept(on: desk) == ["written One.\na", "written One.\na b c d"])
    }

    @Test(.enabled(if: seesReads, "needs fanotify"), arguments: [false, true])
    func `no alert says that a text is kept if the disk has refused it`(isHeld: Bool) async throws {
        try await run("cat story.md")
        if isHeld { try await office.ada.hold(story) }
        try await run(download("echo \(Self.adas)"))
        let articles = office.grace.home.state + "/versions/articles"
        try await run("rm -rf \(articles); touch \(articles); echo One. Grace replies. > story.md")
        #expect(grace.alerts.map(\.lostText) == [true] && kept(on: grace).isEmpty)
        #expect(!grace.alerts.contains { $0.text.contains("has kept") || $0.keptVersion == true })
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `she can delete a note that she has read and shredded`() async throws {
        let search = "! grep -rq One \(office.grace.home.state)/versions"
        try await run("cat story.md")
        try await run("shred -u story.md")
        try #require(kept(on: grace).contains { $0.hasSuffix("One.") })
        try await office.grace.byline(
            "versions \(story) --delete", exits: 1, saying: "for good", "--yes")
        try await office.grace.byline("versions \(story) --delete --yes", saying: "Deleted")
        await office.watch(grace)
        try grace.sh(search)
        try await run("echo One. > read.md")
        try await run(download("echo One more.", to: "read.md"))
        try await office.grace.byline("versions Articles/read.md --delete --yes")
        await grace.finish()
        try grace.sh(search)
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `deleting the versions of a copy does not leave the original unprotected`() async throws {
        try await run("cat story.md")
        try await run("cp story.md copy.md; cat copy.md")
        try await run("echo A copy. > copy.md")
        try await office.grace.byline("versions Articles/copy.md --delete --yes", saying: "Deleted")
        await office.watch(grace)
        try await run("echo Something else. > story.md")
        #expect(kept(on: grace).contains { $0.hasSuffix("One.") })
    }

    @Test(.enabled(if: seesReads, "needs fanotify"))
    func `the question before a deletion names an unread alert`() async throws {
        try await run("cat story.md")
        try await run(download("echo \(Self.adas)"))
        try await run("echo One. Grace replies. > story.md")
        try await office.grace.byline(
            "versions \(story) --delete", exits: 1, saying: "unread alert", "lacks the changes")
    }
}
