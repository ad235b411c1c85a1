import BylineClient
import Foundation
import Hooks
import TestSupport
import Testing

/// Tests real scripts, started the way a daemon starts them.
@Suite(.timeLimit(.minutes(3))) struct HookRunnerTests {
    private let home: HookHome

    init() throws { home = try HookHome() }

    @Test("a hook runs in the home with the event's JSON and variables, and no inherited files")
    func input() async throws {
        try home.write(
            "on-lost",
            """
            cat > got.json
            echo "$BYLINE_EVENT|$BYLINE_ARTICLE|$BYLINE_HOME|$PWD" > got.env
            ls /proc/self/fd > got.fds
            echo done > done
            """)
        let inherited = open("/dev/null", O_RDONLY)
        defer { close(inherited) }
        let runner = try home.runner()
        let event = Events.lost("café 1", .takenOver)
        runner.take(event)
        #expect(await eventually { runner.counts.done == 1 })
        let told = try APICoding.decode(Event.self, from: Data(home.text("got.json").utf8))
        #expect(told == event)
        #expect(home.text("got.env") == "lost|café 1|\(home.path)|\(home.path)\n")
        // ls has the listed directory open in addition to the three standard streams.
        #expect(home.text("got.fds").split(separator: "\n").count == 4)
        #expect(runner.problems.isEmpty && runner.counts.failed == 0)
    }

    @Test("each event runs its hooks, and a loss that leaves two versions is also a conflict")
    func mapping() async throws {
        for name in ["lost", "asked", "given", "claimed", "released", "conflict"] {
            try home.write("on-\(name)", "echo \"${0##*/} $BYLINE_ARTICLE\" >> runs")
        }
        let runner = try home.runner()
        // All events of one article share a queue, so their hooks run in this order.
        for event in [
            Events.claimed("a"), Event(.taken, "Grace took a over", of: "a"),
            .change(.orphaned, of: "a", lock: nil), .change(.pending, of: "a", lock: nil),
            Events.lost("a", .takenOver), Events.lost("a", .tie), Events.lost("a", .away),
            Events.released("a"), .overflow,
        ] {
            runner.take(event)
            // Until the first scan has found hooks, the runner accepts one event at a time.
            #expect(await eventually { home.log.all.count >= (event == .overflow ? 8 : 1) })
        }
        #expect(
            home.text("runs").split(separator: "\n").map { String($0.dropLast(2)) } == [
                "on-claimed", "on-claimed", "on-lost", "on-lost", "on-conflict", "on-lost",
                "on-conflict", "on-released",
            ])
    }

    @Test("a hook that is writable by others or cannot be run is rejected with a remedy")
    func refusals() async throws {
        let runner = try home.runner()
        try home.write("on-lost", "touch ran", mode: 0o600)
        runner.take(Events.lost("a", .takenOver))
        #expect(await eventually { runner.problems.first?.contains("not executable") == true })

        for mode in [0o720, 0o702] {
            try home.write("on-lost", "touch ran", mode: mode)
            let failed = runner.counts.failed
            runner.take(Events.lost("a", .takenOver))
            #expect(await eventually { runner.counts.failed > failed })
            #expect(runner.problems.first?.contains("chmod go-w") == true)
        }
        try home.write("on-lost", "touch ran")
        let hooks = home.path + "/hooks"
        try FileManager.default.setAttributes([.posixPermissions: 0o777], ofItemAtPath: hooks)
        runner.take(Events.lost("a", .takenOver))
        #expect(await eventually { runner.problems.first?.contains("write to \(hooks) ") == true })
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: hooks)

        try Data([0x7f]).write(to: URL(fileURLWithPath: hooks + "/on-claimed"))
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o700], ofItemAtPath: hooks + "/on-claimed")
        runner.take(Events.claimed("a"))
        #expect(await eventually { runner.problems.count == 2 })
        #expect(runner.problems.contains { $0.contains("#!/bin/sh") })
        #expect(!FileManager.default.fileExists(atPath: home.path + "/ran"))

        runner.take(Events.lost("a", .takenOver))
        #expect(
            await eventually { runner.problems.count == 1 }, "a successful run clears the problem")
        #expect(FileManager.default.fileExists(atPath: home.path + "/ran"))
    }

    @Test("no hook runs from a home that others can write to, or through a symbolic link")
    func planted() async throws {
        let runner = try home.runner()
        try home.write("on-lost", "touch ran")
        try FileManager.default.setAttributes([.posixPermissions: 0o777], ofItemAtPath: home.path)
        runner.take(Events.lost("a", .takenOver))
        #expect(await eventually { runner.problems.first?.contains("chmod") == true })
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: home.path)

        let hook = home.path + "/hooks/on-lost"
        try FileManager.default.moveItem(atPath: hook, toPath: home.path + "/elsewhere")
        try FileManager.default.createSymbolicLink(
            atPath: hook, withDestinationPath: home.path + "/elsewhere")
        runner.take(Events.lost("a", .takenOver))
        #expect(await eventually { runner.problems.first?.contains("symbolic link") == true })
        #expect(!FileManager.default.fileExists(atPath: home.path + "/ran"))
    }

    @Test("a failed hook is reported with the start of its output")
    func failure() async throws {
        try home.write(
            "on-released", "echo no such printer >&2; head -c 100000 /dev/zero | tr '\\0' x; exit 3"
        )
        let runner = try home.runner()
        runner.take(Events.released("a"))
        #expect(
            await eventually { runner.problems.first?.contains("exited with status 3") == true })
        let line = try #require(home.log.all.last)
        #expect(line.contains("no such printer") && line.count < 6_000)

        try home.write("on-released", "kill -9 $$")
        runner.take(Events.released("a"))
        #expect(await eventually { runner.problems.first?.contains("signal 9") == true })
    }

    @Test(
        "a hook that times out is terminated with its children, even if they ignore SIGTERM", .timed
    )
    func late() async throws {
        try home.write("deaf", "trap '' TERM; echo $$ >> pids; while :; do sleep 0.05; done")
        try home.write("on-claimed", "hooks/deaf & trap '' TERM; echo $$ >> pids; wait; wait")
        // The timeout includes the start of both shells.
        let runner = try home.runner(patience: .seconds(3))
        runner.take(Events.claimed("a"))
        #expect(await eventually(within: .seconds(10)) { runner.counts.failed == 1 })
        #expect(runner.problems.first?.contains("did not finish within") == true)
        let pids = home.text("pids").split(separator: "\n").compactMap { pid_t($0) }
        #expect(pids.count == 2)
        #expect(
            await eventually(within: .seconds(10)) {
                pids.allSatisfy { kill($0, 0) != 0 || isZombie($0) }
            })

        try home.write("on-claimed", "trap 'echo in order > ended; exit 0' TERM; sleep 60 & wait")
        runner.take(Events.claimed("a"))
        #expect(await eventually(within: .seconds(10)) { runner.counts.failed == 2 })
        #expect(home.text("ended") == "in order\n")
    }

    @Test("a child that ignores SIGTERM is killed, although its hook has obeyed it", .timed)
    func orphanedChild() async throws {
        try home.write("deaf", "trap '' TERM; echo $$ > pid; while :; do sleep 0.05; done")
        try home.write("on-claimed", "hooks/deaf & wait")
        let runner = try home.runner(patience: .seconds(3))
        runner.take(Events.claimed("a"))
        #expect(await eventually(within: .seconds(10)) { runner.counts.failed == 1 })
        let child = try #require(pid_t(home.text("pid").dropLast()))
        #expect(await eventually(within: .seconds(5)) { kill(child, 0) != 0 || isZombie(child) })
    }

    @Test("a hook's background process does not block the runner", .timed)
    func background() async throws {
        try home.write("on-claimed", "sleep 20 & echo $! > left")
        let runner = try home.runner()
        let start = ContinuousClock.now
        runner.take(Events.claimed("a"))
        #expect(await eventually(within: .seconds(10)) { runner.counts.done == 1 })
        #expect(ContinuousClock.now - start < .seconds(5))
        let left = try #require(pid_t(home.text("left").dropLast()))
        #expect(kill(left, SIGKILL) == 0, "the background process is still running")
    }

    /// The orphan of a killed hook stays a zombie if process 1 does not reap it.
    private func isZombie(_ pid: pid_t) -> Bool {
        let status = (try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8)) ?? ""
        return status.contains(") Z ")
    }

    @Test("a hook with CRLF line ends is reported with that cause")
    func windowsLineEnds() async throws {
        let runner = try home.runner()
        try home.write("on-lost", "")
        try "#!/bin/sh\r\ntrue\r\n".write(
            toFile: home.path + "/hooks/on-lost", atomically: false, encoding: .utf8)
        runner.take(Events.lost("a", .takenOver))
        #expect(await eventually { runner.problems.first?.contains("CRLF") == true })
    }
}
