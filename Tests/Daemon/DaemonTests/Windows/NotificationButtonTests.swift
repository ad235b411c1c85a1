import BylineClient
import Node
import TestSupport
import Testing

@testable import NewsroomAPI
@testable import Notifications
@testable import bylined

/// Presses the buttons of the notification about a colleague's file, against real daemons.
@Suite(.long, .timeLimit(.minutes(10))) struct NotificationButtonTests {
    private let article = Situation.article

    /// Raises the alert as the watcher does, and returns its buttons.
    private func open(on machine: TestDaemon) async throws -> [NotificationButton] {
        var alert = FileAlert(.fileHeld, article: article, text: "Grace holds it")
        alert.describesHolder = true
        try await machine.client.alert(alert)
        return try await shown(on: machine)?.buttons ?? []
    }

    /// The notification as the daemon would show it now.
    private func shown(on machine: TestDaemon) async throws -> DesktopNotification? {
        let newsroom = try #require(machine.run?.newsroom)
        let alerts = await newsroom.node.read { newsroom.folders.list(in: $0).openAlerts }
        return alerts?.last { $0.name == .fileHeld }.flatMap { DesktopNotification($0) }
    }

    private func press(_ label: String, of buttons: [NotificationButton], on machine: TestDaemon)
        async throws -> String?
    {
        guard
            case .request(let request)? = buttons.first(where: { $0.label == label })?
                .action
        else { throw NotAsExpected(description: "\(buttons.map(\.label)) lacks \(label)") }
        let press = LockButtonPress(article: article, request: request)
        return try await machine.request { await press.perform(through: $0) }
    }

    @Test(arguments: Situation.allCases.filter { $0.row?.buttons.isEmpty == false })
    func `each button succeeds, or brings buttons that do`(situation: Situation) async throws {
        for label in situation.row?.buttons.prefix(2) ?? [] {
            let office = try await situation.makeOffice()
            let ada = office.ada
            let result = try await press(label, of: open(on: ada), on: ada)
            let labels = try await shown(on: ada)?.buttons.map(\.label)
            switch (label, situation) {
            case ("Ask", _), ("Wait", _):
                #expect(try await ada.line(for: article) == ["Ada"], "\(label): \(result ?? "")")
                #expect(try await ada.status.pending.isEmpty)
            case (_, .minority): #expect(result == nil && labels == ["Withdraw"])
            case (_, .justStarted): #expect(result == nil && labels == ["Wait", "Take over"])
            default: #expect(try await ada.holder(of: article) == "Ada", "\(result ?? "")")
            }
        }
    }

    @Test func `the first editor in gets Take over anyway only after the daemon has listened`()
        async throws
    {
        let office = try await Situation.firstIn.makeOffice()
        try await office.ada.restart()
        #expect(try await open(on: office.ada).map(\.label) == ["Wait"])
        await office.advance(by: .seconds(10))
        #expect(
            try await shown(on: office.ada)?.buttons.map(\.label) == ["Wait", "Take over anyway"])
        #expect(office.ada.events(.fileHeld).count == 1, "hooks and the log hear of it once")
    }

    @Test func `once the holder has arrived, Take over anyway takes nothing`() async throws {
        let office = try await Situation.firstIn.makeOffice()
        let buttons = try await open(on: office.ada)
        try await office.grace.boot()
        try await office.agree(that: "Grace", holds: article, within: .seconds(20))
        await office.advance(by: NewsroomAPILimits.refresh)
        #expect(try await shown(on: office.ada)?.buttons.map(\.label) == ["Ask", "Wait"])
        #expect(try await press("Take over anyway", of: buttons, on: office.ada) == nil)
        #expect(try await office.ada.holder(of: article) == "Grace")
    }

    @Test func `an outdated Take over is refused while cut off, and brings the warning`()
        async throws
    {
        let office = try await Situation.shutDownUnsaved.makeOffice()
        let buttons = try await open(on: office.ada)
        await office.ada.unplug()
        await office.advance(by: .seconds(30))
        #expect(try await press("Take over", of: buttons, on: office.ada) == nil)
        #expect(try await office.ada.holder(of: article) == "Grace")
        let warning = try #require(try await shown(on: office.ada))
        #expect(warning.body.contains("may still be editing"))
        _ = try await press("Take over anyway", of: warning.buttons, on: office.ada)
        #expect(try await office.ada.holder(of: article) == "Ada")
    }

    @Test func `the alert follows a holder who leaves, and ends when her lock is orphaned`()
        async throws
    {
        let office = try await Situation.allIsWell.makeOffice()
        _ = try await open(on: office.ada)
        await office.grace.shutDown()
        await office.advance(by: .seconds(3))
        #expect(try await shown(on: office.ada)?.body.contains("is offline") == true)
        await office.advance(by: .seconds(20))
        #expect(try await shown(on: office.ada) == nil)
    }

    @Test(arguments: [true, false])
    func `a pending take-over gets the article when the split ends, unless she withdraws it`(
        withdraws: Bool
    ) async throws {
        let office = try await Situation.minority.makeOffice()
        let ada = office.ada
        _ = try await press("Take over anyway", of: open(on: ada), on: ada)
        let pending = try #require(try await shown(on: ada))
        #expect(pending.body.contains("no time to save"))
        if withdraws { _ = try await press("Withdraw", of: pending.buttons, on: ada) }
        await office.heal()
        await office.advance(by: .seconds(30))
        _ = try await press("Withdraw", of: pending.buttons, on: ada)
        try await office.agree(that: withdraws ? "Grace" : "Ada", holds: article)
    }

    @Test func `in a minority, asking is refused, and waiting takes nothing from the holder`()
        async throws
    {
        let office = try await Situation.minority.makeOffice()
        #expect(try await office.ada.perform(.ask, article).refusal == .cutOff)
        #expect(try await office.ada.perform(.wait, article).outcome == .waiting)
        await office.advance(by: .seconds(20))
        await office.heal()
        await office.advance(by: .seconds(30))
        let lock = try await office.agree(that: "Grace", holds: article)
        #expect(lock.line.map(\.who.editor) == ["Ada"])
    }

    @Test func `a removed machine says so, and not that it is alone`() async throws {
        let office = try await Situation.removed.makeOffice()
        #expect(try await open(on: office.ada).isEmpty)
        let why = try await office.ada.client.explain(article)
        #expect(why.lock?.state == .unverified)
        #expect(!why.sentences.contains { $0.contains("alone") })
        #expect(why.editorText?.contains("no longer in the newsroom") == true)
    }
}
