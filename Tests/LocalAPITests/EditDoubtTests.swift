import BylineClient
import Foundation
import LocalAPI
import TestSupport
import Testing

/// Tests `byline edit` while its lock is unverified.
@Suite(.timeLimit(.minutes(3))) struct EditDoubtTests {
    private let lock = FakeNewsroom.lock("budget", FakeNewsroom.ada)
    private let loss = FakeNewsroom.lost("budget", .takenOver, "9999-aa")

    /// A nested process that writes its pid, and exits with 7 once the file `stop` exists. A
    /// plain `sleep` would start with vfork(2), during which the shell cannot stop.
    private static let work = """
        sh -c 'echo $$ > "$BYLINE_HOME/pid"
        trap "exit 8" TERM INT
        while [ ! -e "$BYLINE_HOME/stop" ]; do sleep 0.05 & wait; done; exit 7'; exit $?
        """

    /// Waits until the inner process runs, and returns its pid.
    private func begun(in home: String) async throws -> Int32 {
        var pid: Int32?
        _ = await eventually {
            pid = (try? String(contentsOfFile: home + "/pid", encoding: .utf8))
                .flatMap { Int32($0.trimmingCharacters(in: .whitespacesAndNewlines)) }
            return pid != nil
        }
        return try #require(pid)
    }

    private func isStopped(_ pid: Int32) -> Bool {
        let stat = try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8)
        return stat?.split(separator: ")").last?.hasPrefix(" T") ?? false
    }

    @Test func `repeated unverified and verified events are each reported once`()
        async throws
    {
        try await TestServer.run { server async throws in
            async let edited = Command(
                ["edit", "budget", "--", "sh", "-c", Self.work], home: server.home,
                script: #"exec "$0" "$@" 2>"$BYLINE_HOME/errors""#
            ).result()
            let pid = try await begun(in: server.home)
            func lines() throws -> [Substring] {
                try String(contentsOfFile: server.home + "/errors", encoding: .utf8)
                    .split(separator: "\n")
            }
            let doubt = Event.change(.unverified, of: "budget", lock: lock)
            let trust = Event.change(.verified, of: "budget", lock: lock)
            server.newsroom.hub.publish(doubt)
            try await eventually("the warning", within: .generous) { try lines().count == 1 }
            #expect(!isStopped(pid))
            // Events are read in order, so the report of the loss follows all others.
            for event in [doubt, trust, trust, loss] { server.newsroom.hub.publish(event) }
            try await eventually("the loss", within: .generous) {
                try lines().last?.contains("still running") == true
            }
            try Data().write(to: URL(fileURLWithPath: server.home + "/stop"))
            #expect(try await edited.status == 7)
            let said = try lines()
            try #require(said.count == 4, "\(said)")
            #expect(said[0].hasPrefix("byline: budget is unverified, so someone"))
            #expect(said[1] == "byline: budget is verified: you hold it")
        }
    }

    @Test func `--on-unverified stop suspends the command and its children`() async throws {
        try await TestServer.run { server async throws in
            async let edited = Command.run(
                ["edit", "budget", "--on-unverified", "stop", "--", "sh", "-c", Self.work],
                home: server.home)
            let pid = try await begun(in: server.home)
            server.newsroom.hub.publish(.change(.unverified, of: "budget", lock: lock))
            #expect(await eventually { isStopped(pid) })
            try Data().write(to: URL(fileURLWithPath: server.home + "/stop"))
            server.newsroom.hub.publish(.change(.verified, of: "budget", lock: lock))
            let result = try await edited
            #expect(result.status == 7, "\(result)")
            #expect(result.errors.hasSuffix("byline: budget is verified: you hold it\n"))
        }
    }

    @Test(.timed, arguments: [true, false])
    func `a suspended command is resumed so that it can exit on a loss or a signal`(
        isLost: Bool
    ) async throws {
        try await TestServer.run { server async throws in
            // No nested shell here, so that the signal reaches the process that traps it.
            let script = """
                trap 'exit 8' TERM INT; echo $$ > "$BYLINE_HOME/pid"
                while :; do sleep 0.05 & wait; done
                """
            let command = Command(
                [
                    "edit", "budget", "--on-unverified", "stop", "--on-loss", "term", "--", "sh",
                    "-c", script,
                ], home: server.home)
            async let edited = command.result()
            let pid = try await begun(in: server.home)
            server.newsroom.hub.publish(.change(.unverified, of: "budget", lock: lock))
            #expect(await eventually(within: .seconds(10)) { isStopped(pid) })
            if isLost { server.newsroom.hub.publish(loss) } else { command.interrupt() }
            let result = try await edited
            #expect(result.status == 8, "\(result)")
            #expect(result.errors.contains("you lost budget") == isLost)
        }
    }
}
