import BylineClient
import Foundation
import Logging
import NIOPosix
import ServiceLifecycle
import TestSupport
import Testing

@testable import LocalAPI

/// The command line converts the times in the daemon's messages to its own time zone.
@Suite struct LocalTimeTests {
    @Test(arguments: [
        "", "; this machine and another at 10.0.0.2 are using the same key",
    ])
    func `a claim shows the last save in local time`(rest: String) async throws {
        let start =
            "you hold mayor (token 4711); the last revision is 42, saved by Grace on host-2 at "
        // The daemon is one hour ahead of the command, which runs in UTC.
        var answer = LockAnswer(
            .held, start + "2025-11-23 13:00" + rest,
            lock: FakeNewsroom.lock("mayor", FakeNewsroom.ada))
        answer.textTime = TextTime(try #require(answer.lock?.lastRevision?.at), length: 16)
        answer.textTime?.offset = start.count
        let claimed = try await claim(answeredWith: answer)
        #expect(claimed.status == 0)
        #expect(claimed.output.contains("on host-2 at 2025-11-23 12:00" + rest), "\(claimed)")
    }

    /// Runs `byline claim` against a server that gives this answer.
    private func claim(answeredWith answer: LockAnswer) async throws -> Command.Outcome {
        let home = TestServer.freshHome()
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: home) }
        let (listening, noteListening) = AsyncStream<Void>.makeStream()
        let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let server = LocalServer(
            socketPath: home + "/byline.sock", board: Board(ports: []),
            routes: [Route(.claim) { _, _ in answer }], logger: quiet,
            eventLoop: MultiThreadedEventLoopGroup.singleton.next(),
            onListening: { noteListening.finish() })
        let services = ServiceGroup(
            configuration: ServiceGroupConfiguration(services: [server], logger: quiet))
        let serving = Task {
            defer { noteListening.finish() }
            try await services.run()
        }
        for await _ in listening {}
        let outcome = await Task { try await Command.run(["claim", "mayor"], home: home) }.result
        await services.triggerGracefulShutdown()
        try await serving.value
        return try outcome.get()
    }
}
