import BylineClient
import Foundation
import TestSupport
import Testing
import Vocabulary

/// What Ada's machine knows while Grace has the lock of an article.
enum Situation: String, CaseIterable {
    case allIsWell, firstIn, shutDownUnsaved, crashed, orphaned, justStarted, cutOff, minority
    case removed

    static let article = "Articles/budget.md"

    /// The snapshots that the tests of all windows read.
    static let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("../../../Support/Situations/snapshots.json").standardized

    /// What every window must say, and the buttons that it must offer if it has room. Nil if no
    /// window shows the lock.
    var row: (words: [String], buttons: [String])? {
        let unreachable = ["offline", "may still be editing"]
        return switch self {
        case .allIsWell: ([], ["Ask", "Wait", "Take over"])
        case .crashed: (["is offline"], ["Wait", "Take over"])
        case .shutDownUnsaved: (["is offline", "unsaved changes"], ["Wait", "Take over"])
        case .orphaned: nil
        case .firstIn, .cutOff, .minority: (unreachable, ["Wait", "Take over anyway"])
        case .justStarted: (["not confirmed"], ["Wait", "Take over"])
        case .removed: (["no longer in the newsroom"], [])
        }
    }

    /// Whether a window may state as a fact that Grace holds the article.
    var isVerified: Bool { [.allIsWell, .crashed, .shutDownUnsaved].contains(self) }

    /// The first event of Ada's stream, as recorded.
    var snapshot: Event {
        get throws {
            let all = try APICoding.decode([String: Event].self, from: Data(contentsOf: Self.file))
            guard let event = all[rawValue] else {
                throw NotAsExpected(description: "\(Self.file.path) lacks \(rawValue)")
            }
            return event
        }
    }

    func makeOffice(hasRealDate: Bool = false) async throws -> TestOffice {
        let office =
            self == .minority
            ? try await TestOffice(
                "Grace", "Ada", "Linus", "Mia", "Noor", policy: .quorum, hasRealDate: hasRealDate)
            : try await TestOffice("Grace", "Ada", "Linus", hasRealDate: hasRealDate)
        try await office.grace.claim(Self.article)
        try await office.agree(that: "Grace", holds: Self.article)
        try await enter(office)
        return office
    }

    private func enter(_ office: TestOffice) async throws {
        let ada = office.ada
        let grace = office.grace
        var pause = Duration.seconds(30)
        switch self {
        case .allIsWell: break
        case .firstIn:
            for machine in [ada, grace, office.linus] { await machine.shutDown() }
            try await ada.boot()
        case .shutDownUnsaved:
            try await grace.reportChanges(Self.article) { $0.changes = .unsaved }
            await grace.shutDown()
        case .crashed:
            await grace.crash()
            pause = .seconds(7)
        case .orphaned: await grace.shutDown()
        case .justStarted:
            // Without links, the moment between hearing her colleagues and syncing lasts.
            await ada.stop()
            try await office.linus.claim("missed")
            await office.advance(by: .seconds(5))
            await office.world.network.change { $0.hasTCP = false }
            try await ada.start()
            pause = .seconds(4)
        case .cutOff: await ada.unplug()
        case .minority:
            await office.cut([ada, office.mia], from: [grace, office.linus, office.noor])
        case .removed: try await grace.byline("remove Ada --yes")
        }
        await office.advance(by: pause)
    }
}
