import Logging
import Logind
import TestSupport
import Testing

/// The monitor on a real dbus-daemon, with a stand-in for logind.
@Suite(.timeLimit(.minutes(3))) struct SleepMonitorTests {
    private let bus: SessionBusDaemon
    private let held = ["sleep delay"]

    init() throws { bus = try SessionBusDaemon() }

    private func monitor(retryPause: Duration = .seconds(3_600)) -> SleepMonitor {
        SleepMonitor(
            environment: ["DBUS_SYSTEM_BUS_ADDRESS": bus.address], retryPause: retryPause,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    }

    /// Starts logind, and waits until the monitor holds its inhibitor.
    private func startLogind() async throws -> LoginService {
        let logind = try await LoginService(at: bus.address)
        try await eventually("the inhibitor is taken", within: .generous) {
            logind.inhibitors == held
        }
        return logind
    }

    @Test(.timed)
    func `sleep waits for the inhibitor, which is taken again after waking`() async throws {
        try #require(await bus.start())
        let logind = try await LoginService(at: bus.address)
        defer { logind.stop() }
        let monitor = monitor()
        try await eventually("the inhibitor is taken") { logind.inhibitors == held }
        var events = monitor.events.makeAsyncIterator()
        for _ in 1...2 {
            logind.prepareForSleep(true)
            let inhibitor = try #require(await events.next()?.inhibitor)
            #expect(logind.inhibitors == held)
            inhibitor.release()
            try await eventually("the machine may sleep") { logind.inhibitors.isEmpty }
            logind.prepareForSleep(false)
            #expect(await events.next()?.isWake == true)
            try await eventually("the inhibitor is back") { logind.inhibitors == held }
        }
        monitor.stop()
        #expect(await events.next() == nil)
        try await eventually("the inhibitor is released") { logind.inhibitors.isEmpty }
    }

    @Test(.timed)
    func `a logind restart ends a sleep, and the inhibitor is taken again`() async throws {
        try #require(await bus.start())
        let monitor = monitor()
        defer { monitor.stop() }
        var events = monitor.events.makeAsyncIterator()
        for _ in 1...2 {
            let logind = try await startLogind()
            logind.prepareForSleep(true)
            #expect(await events.next()?.inhibitor != nil)
            logind.stop()
            #expect(await events.next()?.isWake == true)
        }
    }

    @Test func `a bus that starts late, and restarts, is found`() async throws {
        let monitor = monitor(retryPause: .milliseconds(50))
        defer { monitor.stop() }
        var events = monitor.events.makeAsyncIterator()
        for _ in 1...2 {
            try #require(await bus.start())
            let logind = try await startLogind()
            logind.prepareForSleep(true)
            #expect(await events.next()?.inhibitor != nil)
            bus.stop()
            #expect(await events.next()?.isWake == true)
            logind.stop()
        }
    }

    @Test(.timed)
    func `a sleep signal that is not a broadcast is ignored, as anyone could send it`() async throws
    {
        try #require(await bus.start())
        let logind = try await LoginService(at: bus.address)
        defer { logind.stop() }
        let monitor = monitor()
        try await eventually("the inhibitor is taken") { logind.inhibitors == held }
        logind.prepareForSleep(true, isAddressed: true)
        try await steadily("the inhibitor is held", for: .milliseconds(500)) {
            logind.inhibitors == held
        }
        monitor.stop()
        #expect(await monitor.events.first { _ in true } == nil)
    }
}

extension SleepMonitor.Event {
    fileprivate var inhibitor: SleepInhibitor? {
        if case .sleeping(let inhibitor) = self { inhibitor } else { nil }
    }

    fileprivate var isWake: Bool { if case .woke = self { true } else { false } }
}
