import BylineClient
import DocumentNames
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO
@testable import EditorActions
@testable import Folders
@testable import NewsroomAPI

@Suite(.long) struct ProtectionTests {
    private let story = "Articles/story.md"
    private let office: TestOffice

    init() async throws { office = try await TestOffice("Ada", "Grace", hasRealDate: true) }

    /// The code of Ada's fault, or else her state.
    private var status: String? {
        get async throws {
            let protection = try await office.ada.client.status().protection
            return protection?.code?.rawValue ?? protection?.state.rawValue
        }
    }

    @Test func `a newsroom without folders is protected while it is connected`() async throws {
        #expect(try await status == "protected")
        await office.ada.unplug()
        await office.advance(by: .seconds(20))
        #expect(try await status == "cutOff")
    }

    @Test func `an unknown warning makes the status unprotected, but a hook warning does not`() {
        let states = [WarningCode(rawValue: "later"), .hookProblem].map {
            ProtectionEvidence(isConnectedOrAlone: true, warnings: [DaemonWarning($0, "")]).verdict
                .state
        }
        #expect(states == [.unprotected, .protected])
        #expect(ProtectionEvidence(isConnectedOrAlone: false).verdict.state == .checking)
    }

    @Test func `an unknown mode is named, and the folder is still watched`() async throws {
        let desk = try await TestDesk(office.ada, .copy)
        try desk.sh("sed -i 's/\"copy\"/\"Copy\"/' '\(office.ada.home.folderSettings)'")
        await office.watch(desk)
        let said = try await office.ada.command("status")
        let words = ["folders.json", "\"Copy\"", "\"share\" or \"copy\""]
        #expect(words.allSatisfy((said.output + said.errors).contains), "\(said)")
        #expect(desk.watcher.folders[desk.root]?.isAvailable == true)
    }

    @Test func `moving a folder causes one notice, and adding its new path restores protection`()
        async throws
    {
        let desk = try await TestDesk(office.ada)
        #expect(try await status == "protected")
        try desk.sh("mv ../Articles ../Moved")
        await office.watch(desk, for: .seconds(1))
        #expect(try await status == "folderUnavailable")
        await office.advance(by: .seconds(55))
        #expect(office.ada.events(.unprotected).isEmpty)
        await office.advance(by: .seconds(75))
        #expect(office.ada.events(.unprotected).count == 1)
        var request = FolderRequest(
            path: PathText.split(desk.root).directory + "/Moved", name: nil, mode: nil,
            writesIgnores: false)
        request.replaces = true
        try WatchedFolders(in: office.ada.home).add(request, among: [])
        await office.watch(desk)
        #expect(try await status == "protected")
        #expect(office.ada.events(.protected).count == 1)
    }

    @Test func `the status is not green with an unwatched inner folder or a stopped watcher`()
        async throws
    {
        var desk: TestDesk? = try await TestDesk(office.ada)
        try desk?.sh("mkdir Articles; cp .byline Articles")
        await office.watch(try #require(desk), for: .seconds(1))
        #expect(try await status == "folderProblem")
        await office.world.awaitingAction { desk = nil }
        #expect(try await status == "watcherStopped")
    }

    @Test func `a colleague's folder is missing unless she has declined it`() async throws {
        let desk = try await TestDesk(office.grace)
        await office.watch(desk, for: .seconds(1))
        #expect(try await status == "folderMissing")
        try await office.ada.client.setFolder("Articles", isDeclined: true)
        await office.ada.stop()
        try await office.ada.start()
        await office.watch(desk, for: .seconds(6))
        #expect(try await status == "protected")
        try await office.ada.client.setFolder("Articles", isDeclined: false)
        #expect(try await status == "folderMissing")
    }

    @Test func `a file opened from the board has an alert until its program reports it as open`()
        async throws
    {
        try await office.ada.run?.newsroom.watchOpening(of: story) {}
        await office.advance(by: .seconds(25))
        #expect(try await office.ada.client.folders().openAlerts?.map(\.name) == [.fileUnreported])
        let session = try await office.ada.openSession()
        try await office.ada.client.report(
            ActivityRequest(state: .active, viewing: [story]), in: session.id)
        await office.advance(by: .seconds(3))
        #expect(try await office.ada.client.folders().openAlerts == [])
        #expect(try await office.grace.lock(of: story) == nil)
    }

    @Test func `a file that is opened and closed at once raises no alert`() async throws {
        try await office.ada.run?.newsroom.watchOpening(of: story) {}
        try await office.ada.claim(story)
        try await office.ada.release(story)
        await office.advance(by: .seconds(25))
        #expect(office.ada.events(.fileUnreported).isEmpty)
    }
}
