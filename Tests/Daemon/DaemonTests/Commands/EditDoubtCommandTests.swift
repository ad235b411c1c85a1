import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@testable import LocalAPI

/// Tests `byline edit` while its lock is unverified.
@Suite(.long, .timeLimit(.minutes(3))) struct EditDoubtCommandTests {
    private let doubt = Event.change(.unverified, of: "budget", lock: nil)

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
        let (ada, grace) = try await TestOffice.pair()
        let edit = ada.spawn("edit", "budget", "--", "sh", "-c", Self.work)
        let pid = try await begun(in: ada.home.state)
        let trust = Event.change(.verified, of: "budget", lock: nil)
        try ada.hub.publish(doubt)
        try await edit.prints("is not confirmed")
        #expect(!isStopped(pid))
        // Events are read in order, so the report of the loss follows all others.
        for event in [doubt, trust, trust] { try ada.hub.publish(event) }
        try await grace.takeNow("budget")
        try await edit.prints("still running")
        try Data().write(to: URL(fileURLWithPath: ada.home.state + "/stop"))
        let result = try await edit.result()
        #expect(result.status == 7)
        let said = result.errors.split(separator: "\n")
        try #require(said.count == 4, "\(said)")
        #expect(said[0].hasPrefix("byline: your lock of budget is not confirmed. "))
        #expect(said[1] == "byline: your lock of budget is confirmed again")
    }

    @Test func `--on-unverified stop suspends the command and its children`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let edit = ada.spawn(
            "edit", "budget", "--on-unverified", "stop", "--", "sh", "-c", Self.work)
        let pid = try await begun(in: ada.home.state)
        await ada.unplug()
        await ada.world.advance(by: .seconds(6))
        #expect(await eventually { isStopped(pid) })
        try Data().write(to: URL(fileURLWithPath: ada.home.state + "/stop"))
        await ada.plugIn()
        try await edit.prints("is confirmed again", advancing: .seconds(1))
        let result = try await edit.result()
        #expect(result.status == 7, "\(result)")
        #expect(result.errors.hasSuffix("byline: your lock of budget is confirmed again\n"))
    }

    @Test(.timed, arguments: [true, false])
    func `a suspended command is resumed so that it can exit on a loss or a signal`(
        isLost: Bool
    ) async throws {
        let (ada, grace) = try await TestOffice.pair()
        // No nested shell here, so that the signal reaches the process that traps it.
        let script = """
            trap 'exit 8' TERM INT; echo $$ > "$BYLINE_HOME/pid"
            while :; do sleep 0.05 & wait; done
            """
        let edit = ada.spawn(
            "edit", "budget", "--on-unverified", "stop", "--on-loss", "term", "--", "sh", "-c",
            script)
        let pid = try await begun(in: ada.home.state)
        try ada.hub.publish(doubt)
        #expect(await eventually(within: .seconds(10)) { isStopped(pid) })
        if isLost { try await grace.takeNow("budget") }
        let result = try await edit.result(interrupting: !isLost)
        #expect(result.status == 8, "\(result)")
        #expect(result.errors.contains("you lost budget") == isLost)
    }

    @Test func `a suspended waiter that has lost its turn does not start its command`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace")
        try await office.grace.hold("budget")
        let edit = office.ada.spawn("edit", "budget", "--", "echo", "running")
        try await edit.prints("number 1 in line")
        edit.send(SIGSTOP)
        try await office.grace.release("budget")
        await office.advance(by: .seconds(1))
        try #require(try await office.ada.lock(of: "budget")?.holder.isSelf == true)
        try await office.grace.takeNow("budget")
        await office.advance(by: .seconds(1))
        edit.send(SIGCONT)
        let result = try await edit.result()
        #expect(result.status == 3 && result.output.isEmpty, "\(result)")
        #expect(result.errors.contains("lost it again, so echo was not started"), "\(result)")
    }
}
