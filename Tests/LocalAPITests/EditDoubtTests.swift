import BylineClient
import Foundation
import LocalAPI
import TestSupport
import Testing

/// What `byline edit` does while nobody can tell whether its lock is good.
@Suite(.timeLimit(.minutes(1))) struct EditDoubtTests {
    private let lock = FakeNewsroom.lock("budget", FakeNewsroom.ada)
    private let loss = FakeNewsroom.lost("budget", .takenOver, "9999-aa")

    /// A program within a program, which says that it runs, and ends with 7 once it is told to.
    private static let work = """
        sh -c 'echo $$ > "$BYLINE_HOME/pid"
        trap "exit 8" TERM INT
        while [ ! -e "$BYLINE_HOME/stop" ]; do sleep 0.05; done; exit 7'; exit $?
        """

    /// Waits until the inner program runs; gives its process.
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

    @Test func `it says once that the lock is unverified, and once that it is again`()
        async throws
    {
        try await TestServer.run { server async throws in
            async let edited = Command.run(
                ["edit", "budget", "--", "sh", "-c", Self.work], home: server.home)
            let pid = try await begun(in: server.home)
            for _ in 1...2 {
                server.newsroom.hub.publish(.change(.unverified, of: "budget", lock: lock))
            }
            for _ in 1...2 {
                server.newsroom.hub.publish(.change(.verified, of: "budget", lock: lock))
            }
            #expect(!isStopped(pid))
            try Data().write(to: URL(fileURLWithPath: server.home + "/stop"))
            let result = try await edited
            #expect(result.status == 7)
            let lines = result.errors.split(separator: "\n")
            #expect(lines.count <= 2, "\(result)")
            #expect(lines.first?.hasPrefix("byline: budget is unverified, so someone") == true)
        }
    }

    @Test func `with stop the command and what it started do nothing meanwhile`() async throws {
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

    @Test(arguments: [true, false])
    func `a stopped command is let go on to end, when the lock is lost or at a signal`(
        isLost: Bool
    ) async throws {
        try await TestServer.run { server async throws in
            // The shell itself, so that the signal reaches whoever waits for it.
            let script = """
                trap 'exit 8' TERM INT; echo $$ > "$BYLINE_HOME/pid"
                while :; do sleep 0.05; done
                """
            let command = Command(
                [
                    "edit", "budget", "--on-unverified", "stop", "--on-loss", "term", "--", "sh",
                    "-c", script,
                ], home: server.home)
            async let edited = command.result()
            let pid = try await begun(in: server.home)
            server.newsroom.hub.publish(.change(.unverified, of: "budget", lock: lock))
            #expect(await eventually { isStopped(pid) })
            if isLost { server.newsroom.hub.publish(loss) } else { command.interrupt() }
            let result = try await edited
            #expect(result.status == 8, "\(result)")
            #expect(result.errors.contains("you lost budget") == isLost)
        }
    }
}
