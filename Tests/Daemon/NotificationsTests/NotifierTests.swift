import BylineClient
import Foundation
import Logging
import TestSupport
import Testing

@testable import Notifications

/// Tests the notifier against a real dbus-daemon with a notification service.
@Suite(.serialized, .timeLimit(.minutes(3))) struct NotifierTests {
    private let bus: SessionBusDaemon

    init() throws { bus = try SessionBusDaemon() }

    private func notifier(_ variables: [String: String], answer: Duration = .generous)
        -> Notifier
    {
        var limits = NotificationLimits()
        limits.answer = answer
        limits.pause = .milliseconds(50)
        limits.tries = 1_200
        return Notifier(
            environment: variables, limits: limits, logger: Logger(label: "notifications"))
    }

    private func lost(_ article: String) -> Event {
        Event(.lost, "you lost \(article) to <b>Grace</b> & co", of: article) {
            $0.notice = "7-aa"
        }
    }

    @Test("buttons are offered if the desktop supports them, and a press yields its request")
    func buttons() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address, capabilities: ["body", "actions"])
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        var loss = lost("a")
        loss.undoUntil = Timestamp(milliseconds: 1)
        var presses = notifier.presses.makeAsyncIterator()
        notifier.take(loss)
        #expect(await eventually { notifier.counts.shown == 1 })
        #expect(service.offeredButtons == ["take", "Take back"])
        service.press("other")
        service.press("take")
        let press = try #require(await presses.next())
        let takeBack = TakeRequest(undo: true)
        #expect(press.article == "a" && press.action == .request(.take(takeBack)))
        notifier.take(Event(.fileHeld, "Ada holds b", of: "b") { $0.session = "s" })
        #expect(await eventually { notifier.counts.shown == 2 })
        service.press("ask")
        let second = try #require(await presses.next())
        #expect(
            second.article == "b"
                && second.action == .request(.ask(AskRequest(session: "s"))))
        service.stop()
    }

    @Test("a revised alert replaces its notification, but a closed one stays closed")
    func revising() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address, capabilities: ["body", "actions"])
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        func alert(_ offers: [HolderState.Offer]?) -> Event {
            Event(.fileHeld, "Grace holds a", of: "a") { $0.offers = offers }
        }
        notifier.take(alert([.wait, .take]))
        #expect(await eventually { notifier.counts.shown == 1 })
        notifier.revise(alert([.wait, .takeAnyway]))
        #expect(await eventually { service.shown.map(\.isReplacement) == [false, true] })
        #expect(service.offeredButtons == ["wait", "Wait", "anyway", "Take over anyway"])
        notifier.revise(alert(nil))
        notifier.revise(alert([.ask, .wait]))
        notifier.take(lost("b"))
        #expect(await eventually { notifier.counts.shown == 2 })
        #expect(service.shown.map(\.summary) == ["a", "a", "b"])
        service.stop()
    }

    @Test("only a lost text, and a lock that was lost with unsaved changes, are critical")
    func urgency() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address)
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        for changes in [ChangeState.unsaved, .saved] {
            var loss = lost(changes.rawValue)
            loss.changes = changes
            notifier.take(loss)
        }
        notifier.take(Event(.fileChanged, "a", of: "overwritten") { $0.lostText = true })
        notifier.take(Event(.fileChanged, "a", of: "renamed"))
        notifier.take(Event(.fileHeld, "a", of: "held"))
        #expect(await eventually { notifier.counts.shown == 5 })
        #expect(service.shown.filter(\.isCritical).map(\.summary) == ["unsaved", "overwritten"])
        service.stop()
    }

    @Test("a loss is shown with its markup escaped, and unrelated events are not shown")
    func shown() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address)
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        notifier.take(.change(.claimed, of: "a", lock: nil))
        notifier.take(.overflow)
        notifier.take(lost("a<b"))
        #expect(await eventually { notifier.counts.shown == 1 })
        #expect(
            service.shown == [
                .init(
                    application: "Byline", summary: "a<b",
                    body: "You lost a&lt;b to &lt;b&gt;Grace&lt;/b&gt; &amp; co.",
                    signature: "susssasa{sv}i")
            ])
        #expect(notifier.counts.dropped == 0)
        service.stop()
    }

    @Test("a server without markup gets the text unescaped")
    func withoutMarkup() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address, capabilities: ["body"])
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        notifier.take(lost("a"))
        #expect(await eventually { notifier.counts.shown == 1 })
        #expect(service.shown.map(\.body) == ["You lost a to <b>Grace</b> & co."])
        service.stop()
    }

    @Test("a service that is slow to start gets the notification once")
    func slowStart() async throws {
        let marker = try bus.installActivation()
        #expect(try await bus.start())
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        notifier.take(lost("a"))
        #expect(await eventually { FileManager.default.fileExists(atPath: marker) })
        try await steadily("it is kept", for: .seconds(3)) { notifier.counts.dropped == 0 }
        let service = NotificationService(at: bus.address)
        #expect(await eventually { notifier.counts.shown == 1 })
        #expect(service.shown.map(\.summary) == ["a"])
        service.stop()
    }

    @Test("a request to the holder, its answer and a hand-over are shown")
    func asking() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address)
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        notifier.take(Event(.asked, "Grace asks you for a", of: "a"))
        notifier.take(Event(.answered, "Grace declines", of: "b") { $0.notice = "8-aa" })
        notifier.take(Event(.given, "Grace left c to you", of: "c"))
        notifier.take(Event(.moved, "what an editor did needs no word", of: "d"))
        notifier.take(Event(.cloned, "two machines run with one key") { $0.notice = "9-aa" })
        #expect(await eventually { notifier.counts.shown == 4 })
        #expect(service.shown.map(\.summary) == ["a", "b", "c", "Byline"])
        #expect(service.shown.last?.body == "Two machines run with one key.")
        service.stop()
    }

    @Test("a bus that starts late at the default address, or restarts, is found")
    func later() async throws {
        let notifier = notifier(["XDG_RUNTIME_DIR": bus.directory])
        notifier.take(lost("a"))
        for round in 1...2 {
            #expect(try await bus.start())
            let service = NotificationService(at: bus.address)
            #expect(await eventually { notifier.counts.shown == UInt64(round) })
            #expect(service.shown.count == 1)
            service.stop()
            bus.stop()
            notifier.take(lost("b"))
        }
    }

    @Test("notifications are queued until a notification service appears on the bus")
    func withoutDesktop() async throws {
        #expect(try await bus.start())
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        for number in 1...NotificationLimits.waiting + 3 { notifier.take(lost("\(number)")) }
        #expect(notifier.counts.dropped == 3, "the oldest were dropped")
        // An attempt that is under way may be for one of those.
        notifier.queue.sync {}
        let service = NotificationService(at: bus.address)
        #expect(await eventually { notifier.counts.shown == UInt64(NotificationLimits.waiting) })
        #expect(service.shown.first?.summary == "4")
        service.stop()
    }

    @Test(
        "without a desktop, queued notifications are dropped after their retries")
    func never() async throws {
        var limits = NotificationLimits()
        limits.pause = .milliseconds(10)
        limits.tries = 3
        let notifier = Notifier(
            environment: ["DBUS_SESSION_BUS_ADDRESS": "unix:path=/nowhere/bus"], limits: limits,
            logger: Logger(label: "notifications"))
        notifier.take(lost("a"))
        #expect(await eventually { notifier.counts.dropped == 1 })
        notifier.take(lost("b"))
        #expect(await eventually { notifier.counts.dropped == 2 })
    }

    @Test("an unresponsive desktop gets each notification once, and blocks nothing", .timed)
    func silent() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address, answers: false)
        #expect(await eventually(within: .seconds(10)) { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address], answer: .seconds(1))
        notifier.take(lost("a"))
        notifier.take(lost("b"))
        #expect(await eventually(within: .seconds(10)) { notifier.counts.dropped == 2 })
        #expect(
            await eventually(within: .seconds(10)) { service.shown.map(\.summary) == ["a", "b"] })
        notifier.take(lost("c"))
        notifier.close()
        notifier.take(lost("d"))
        service.stop()
    }

    @Test("long text is truncated")
    func cut() {
        let long = String(repeating: "é", count: 300)
        let cut = DesktopNotification.truncated(long)
        #expect(cut.hasSuffix("é…") && cut.utf8.count <= NotificationLimits.textBytes + 3)
        #expect(DesktopNotification.truncated("short") == "short")
    }

    @Test func `each notification offers its next step`() {
        let events = [
            Event(.asked, "", of: "a"), Event(.blocked, "", of: "a"),
            Event(.fileChanged, "", of: "a"),
            Event(.revisionForked, "", of: "a") { $0.conflict = true },
        ]
        #expect(
            events.map { NotificationButton.all(for: $0).map(\.key) } == [
                ["give", "decline"], ["take"], [], ["compare"],
            ])
    }

    @Test func `a later change of a file replaces the notification of the last one`() async throws {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address)
        #expect(await eventually { service.isReady })
        let notifier = notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address])
        for article in ["a", "b", "a"] {
            notifier.take(Event(.fileChanged, "changed", of: article))
        }
        notifier.take(lost("a"))
        #expect(await eventually { notifier.counts.shown == 4 })
        #expect(service.shown.map(\.isReplacement) == [false, false, true, false])
        service.stop()
    }

    private func withDesktop(_ body: (Notifier, NotificationService) async throws -> Void)
        async throws
    {
        #expect(try await bus.start())
        let service = NotificationService(at: bus.address, capabilities: ["body", "actions"])
        defer { service.stop() }
        #expect(await eventually { service.isReady })
        try await body(notifier(["DBUS_SESSION_BUS_ADDRESS": bus.address]), service)
    }

    private let grace = Holder(member: "aa", editor: "Grace", device: "host-2", isSelf: false)

    private func request(for article: String) -> Event {
        Event(.asked, "Grace asks", of: article) { $0.by = grace }
    }

    @Test func `alarms and requests do not expire, and a repeated alarm is shown again`()
        async throws
    {
        try await withDesktop { notifier, service in
            let change = Event(.fileChanged, "changed", of: "a")
            [change, request(for: "b"), Event(.given, "yours", of: "c")].forEach(notifier.take)
            #expect(await eventually { notifier.counts.shown == 3 })
            service.expire()
            #expect(service.open.map(\.summary) == ["a", "b"])
            service.expire(all: true)
            notifier.take(change)
            #expect(await eventually { service.open.map(\.summary) == ["a"] })
        }
    }

    @Test func `a rejected notification blocks no others, and old alarms wait for newer ones`()
        async throws
    {
        try await withDesktop { notifier, service in
            service.refuse("3")
            for number in 1...12 {
                notifier.take(Event(.fileChanged, "two", of: "\(number)") { $0.conflict = true })
            }
            notifier.take(request(for: "a"))
            #expect(await eventually { notifier.counts == .init(shown: 12, dropped: 1) })
            // Plasma shows the oldest four, and GNOME keeps ten.
            let first = ["5", "6", "7", "a", "8", "9", "10", "11", "12"]
            #expect(await eventually { service.open.map(\.summary) == first })
            notifier.take(Event(.fileResolved, "", of: "1"))
            notifier.take(Event(.fileResolved, "", of: "5"))
            #expect(await eventually { service.open.map(\.summary) == first.dropFirst() + ["2"] })
            notifier.close()
            #expect(await eventually { !service.open.map(\.summary).contains("a") })
        }
    }

    @Test func `a Merge button is added to a conflict's open notification`() async throws {
        try await withDesktop { notifier, service in
            notifier.take(Event(.fileChanged, "two", of: "a") { $0.conflict = true })
            #expect(await notifier.conflicts.first { _ in true } == "a")
            notifier.offerMerge(of: "a")
            let buttons = ["merge", "Merge", "compare", "Compare"]
            #expect(await eventually { service.offeredButtons == buttons })
            #expect(service.open.count == 1)
        }
    }

    @Test func `a notification is withdrawn when its cause ends`() async throws {
        try await withDesktop { notifier, service in
            let stale = Event(.fileStale, "stale", of: "d")
            [request(for: "a"), request(for: "b"), lost("c"), stale].forEach(notifier.take)
            #expect(await eventually { service.open.count == 4 })
            notifier.take(Event(.line, "", of: "a") { $0.line = [] })
            notifier.take(Event(.seen, "") { $0.notices = ["7-aa"] })
            notifier.take(Event(.fileArrived, "arrived", of: "d"))
            #expect(await eventually { service.open.map(\.body) == ["Grace asks.", "Arrived."] })
            notifier.take(.change(.released, of: "b", lock: nil))
            notifier.take(request(for: "b"))
            #expect(await eventually { service.open.map(\.summary) == ["d", "b"] })
        }
    }

    @Test func `no critical alarm hides the call to save, which ends with the lock`() async throws {
        try await withDesktop { notifier, service in
            notifier.take(Event(.fileChanged, "overwritten", of: "a") { $0.lostText = true })
            notifier.take(Event(.yield, "save b now", of: "b"))
            #expect(await eventually { notifier.counts.shown == 2 })
            #expect(service.shown.map(\.isCritical) == [true, false, false])
            #expect(service.open.map(\.summary) == ["a", "b"])
            notifier.take(lost("b"))
            #expect(await eventually { notifier.counts.shown == 3 })
            #expect(await eventually { !service.open.map(\.body).contains("Save b now.") })
        }
    }

    @Test func `an alarm that the desktop has dropped returns when she frees a place`() async throws
    {
        try await withDesktop { notifier, service in
            service.keepOnly(3)
            for article in ["a", "b", "c", "d", "e"] { notifier.take(lost(article)) }
            #expect(await eventually { notifier.counts.shown == 5 })
            service.dismiss("d")
            #expect(await eventually { service.open.map(\.summary) == ["c", "e", "a"] })
            notifier.take(Event(.given, "yours", of: "f"))
            #expect(await eventually { service.open.map(\.summary) == ["e", "a", "f"] })
            service.expire()
            notifier.take(Event(.given, "yours", of: "g"))
            #expect(await eventually { service.open.map(\.summary) == ["e", "a", "g"] })
            #expect(service.shown.count == 8)
        }
    }
}
