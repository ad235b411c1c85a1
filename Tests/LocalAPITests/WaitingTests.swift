import BylineClient
import LocalAPI
import Synchronization
import TestSupport
import Testing

/// Tests how the real program waits for a claim that is not decided immediately.
@Suite(.timeLimit(.minutes(1))) struct WaitingTests {
    private let held = FakeNewsroom.held(FakeNewsroom.lock("budget", FakeNewsroom.ada))

    @Test func `a pending claim is sent once, and then only waits for acks`() async throws {
        try await TestServer.run { server async throws in
            let late = try await Command.run(
                ["claim", "budget", "--note", "pending"], home: server.home)
            #expect(late.status == 4 && late.errors == "byline: it waits for 1 more ack\n")
            for await request in server.newsroom.waits {
                #expect(request.acksOnly == true && request.seconds.map { $0 <= 2 } == true)
                break
            }
            #expect(server.newsroom.claims.withLock { $0 } == 1)
        }
    }

    @Test func `a waiter prints every change of its state`() async throws {
        try await TestServer.run { server async throws in
            async let waiting = Command.run(
                ["claim", "budget", "--note", "pending", "--wait"], home: server.home)
            for await _ in server.newsroom.waits { break }
            let place = LockAnswer(.waiting, "you are number 1 in line", lock: nil, place: 1)
            server.newsroom.tell(place, isLast: false)
            server.newsroom.tell(held)
            let done = try await waiting
            #expect(done.status == 0 && done.output.hasPrefix("You hold budget"), "\(done)")
            let said = done.errors.split(separator: "\n")
            #expect(said.count == 2 && said.first?.contains("waits for 1 more ack") == true)
            #expect(said.last?.contains("number 1 in line") == true, "\(done)")
        }
    }

    @Test func `an asker gets the answer after a daemon outage`() async throws {
        try await TestServer.run { server async throws in
            let newsroom = server.newsroom
            newsroom.unseen.withLock { notices in
                notices = ["q0", "q1"].map { FakeNewsroom.answered(.later, $0) }
            }
            var waits = newsroom.waits.makeAsyncIterator()
            async let asking = Command.run(["ask", "mayor", "--wait"], home: server.home)
            let first = await waits.next()
            newsroom.breakWaits()
            let second = await waits.next()
            #expect(first == second && second?.question == "q1", "it keeps its place")
            newsroom.tell(
                LockAnswer(.asked, "Grace says later", lock: nil, question: "q1"), isLast: false)
            newsroom.tell(FakeNewsroom.held(FakeNewsroom.lock("mayor", FakeNewsroom.ada)))
            let done = try await asking
            #expect(done.status == 0, "\(done)")
            #expect(
                done.errors.contains("the daemon is back") && done.errors.contains("says later"))
            #expect(try await newsroom.notices().map(\.notice) == ["q0", "q1"], "neither is seen")
        }
    }

    @Test func `a client can send another request immediately after a wait ends`() async throws {
        try await TestServer.run { server async throws in
            let request = LockRequest {
                $0.acksOnly = true
                $0.seconds = 1
            }
            for _ in 1...50 {
                for try await _ in try await server.client.waiting(for: "budget", request) {}
                _ = try await server.client.locks()
            }
        }
    }
}
