import BylineClient
import Foundation
import LocalAPI
import Replication
import Testing

@testable import Newsroom
@testable import NewsroomAPI
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues
@testable import Simulator

/// The rules that the daemon's messages obey. ``WordingTableTests`` has their words.
@Suite struct SentenceTests {
    private let scene: Scene

    private var views: Views { scene.views }
    private var claim: Claim { scene.claim }

    init() throws { scene = try Scene() }

    @Test func `openapi.yaml lists the event of each announcement`() throws {
        var names: Set = ["snapshot", "session", "overflow", "pending", "refreshed"]
        names.formUnion(
            (FileAlert.names + [.fileReported, .unprotected, .protected]).map(\.rawValue))
        names.insert(views.arrival(of: claim.member).name.rawValue)
        names.formUnion(scene.announcements.compactMap { views.event($0)?.name.rawValue })
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../../Sources/Daemon/LocalAPI/openapi.yaml")
        let description = try String(contentsOf: file, encoding: .utf8)
        let list = try #require(description.components(separatedBy: "examples: [snapshot").last)
        let described = "snapshot\(list.prefix { $0 != "]" })".components(separatedBy: ", ")
        #expect(names == Set(described))
    }

    @Test func `Redux DevTools gets the latest events, each with its resulting state`() throws {
        let recent = RecentEvents()
        let claimed = try #require(views.event(.claimed(claim)))
        for _ in 0..<60 { recent.record(claimed, in: views.state) }
        recent.record(.change(.released, of: "budget", lock: nil), in: views.state)
        let lifted = try JSONDecoder().decode(Lifted.self, from: JSONEncoder().encode(recent.steps))
        #expect(lifted.actionsById.count == 50 && lifted.stagedActionIds == Array(0..<50))
        #expect(lifted.actionsById["49"]?.action.type == "byline/released")
        #expect(lifted.actionsById["48"]?.action.payload?.article == "budget")
        #expect(lifted.computedStates.suffix(2).map(\.state.locks.count) == [1, 0])
    }

    @Test func `a client can reformat the time in a message, even if a note has the same time`()
        throws
    {
        let scene = try Scene(.unsaved)
        let event = try #require(scene.views.event(.blocked(scene.claim)))
        let time = try #require(event.textTime)
        let later = Timestamp(milliseconds: time.at.milliseconds + 200_000_000)
        #expect(time.localize(event.text, now: later).contains("since \(time.at.dayAndMinute))"))
        let note = "e\u{301} \(time.at.minute(now: time.at)) "
        let words = Wording(terminalAbout: "", now: time.at)
        let text = { (words: Wording) in "\(note)at \(words.time(time.at))." }
        let place = words.place(of: time.at, in: text)
        #expect(place?.localize(text(words), now: later) == "\(note)at \(time.at.dayAndMinute).")
    }

    @Test func `a new subscriber gets a snapshot of the members and locks`() {
        let daemon = DaemonSummary(
            name: "Gazette", policy: "advisory", cutOff: false, version: "1", instance: "2",
            warnings: [])
        let first = views.initialEvents([EventFilter()], of: daemon, isGap: false)
        #expect(first.map(\.name) == [.snapshot, .caughtUp])
        #expect(first[0].text.contains("Editor 0 (you)"))
        #expect(first[0].text.hasSuffix(". Held: budget (Editor 1)"))
        #expect(first[0].locks?.count == 1 && first[0].presence?.count == 3)
        #expect(first[0].daemon == daemon)
    }

    @Test func `API answers mention no shell command, because web pages show them too`() {
        for command in scene.commands {
            for reply in scene.replies {
                let text: String
                let result = Result { () throws(APIError) in
                    try views.answer(to: command, reply, having: scene.word)
                }
                switch result {
                case .success(let answer):
                    text = answer.text
                    #expect((answer.refusal != nil) == (answer.outcome == .refused), "\(text)")
                case .failure(let error): text = error.message
                }
                #expect(!text.isEmpty && !text.contains("`") && !text.contains(" --"), "\(text)")
            }
        }
    }
}
