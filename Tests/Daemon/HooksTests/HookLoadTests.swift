import BylineClient
import Foundation
import Hooks
import TestSupport
import Testing

/// Tests hooks under load and at shutdown.
@Suite(.timeLimit(.minutes(3))) struct HookLoadTests {
    private let home: HookHome

    init() throws { home = try HookHome() }

    @Test("at most four hooks run at once, the rest are queued, and overflow is dropped")
    func atOnce() async throws {
        try home.write(
            "on-claimed",
            "echo + >> runs; while [ ! -e go ]; do sleep 0.02; done; echo - >> runs")
        let runner = try home.runner()
        let articles = (0..<HookLimits.waiting + 100).map { "article-\($0)" }
        for article in articles { runner.take(Events.claimed(article)) }
        #expect(runner.counts.dropped == 100)
        #expect(await eventually { home.text("runs") == "+\n+\n+\n+\n" })
        try Data().write(to: URL(fileURLWithPath: home.path + "/go"))
        #expect(await eventually { runner.counts.done > 20 })
        let runs = home.text("runs").split(separator: "\n")
        var running = 0
        for run in runs {
            running += run == "+" ? 1 : -1
            #expect(running <= HookLimits.maxConcurrent)
        }
        await runner.close()
    }

    @Test("without hooks nothing is run, queued or counted, and a new hook is detected")
    func none() async throws {
        let hooks = home.path + "/hooks"
        try FileManager.default.moveItem(atPath: hooks, toPath: hooks + "-not")
        let runner = try home.runner()
        for number in 0..<10_000 { runner.take(Events.claimed("article-\(number)")) }
        #expect(runner.counts.dropped == 0 && runner.counts.failed == 0)
        try FileManager.default.moveItem(atPath: hooks + "-not", toPath: hooks)
        try home.write("on-claimed", "")
        #expect(
            await eventually {
                runner.take(Events.claimed("a"))
                return runner.counts.done > 0
            })
        #expect(home.log.all.allSatisfy { $0.contains("ran") })
    }

    @Test("at shutdown, running hooks get a grace period and queued hooks are not run", .timed)
    func close() async throws {
        try home.write("on-claimed", "echo + >> runs; trap '' TERM; while :; do sleep 0.05; done")
        let runner = try home.runner(grace: .milliseconds(300))
        runner.take(Events.claimed("a"))
        #expect(await eventually(within: .seconds(10)) { home.text("runs") == "+\n" })
        for _ in 0..<5 { runner.take(Events.claimed("a")) }
        let start = ContinuousClock.now
        await runner.close()
        #expect(ContinuousClock.now - start < .seconds(5))
        runner.take(Events.claimed("a"))
        #expect(home.text("runs") == "+\n" && runner.counts.failed == 1)
    }
}
