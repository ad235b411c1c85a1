import BylineClient
import NIOCore
import Testing

@testable import LocalAPI

@Suite(.timeLimit(.minutes(1))) struct EventStreamTests {
    static let claimed = Event.change(
        .claimed, of: "budget", lock: FakeNewsroom.lock("budget", FakeNewsroom.ada))
    static let lost = FakeNewsroom.lost("budget", .tie, "n1")

    @Test func `a stream starts with a snapshot and continues with live events`() async throws {
        let events = [
            Self.claimed, .change(.released, of: "budget", lock: nil), Self.lost,
            .member(FakeNewsroom.presence(FakeNewsroom.grace, editing: ["mayor"]), isHere: true),
            FakeNewsroom.answered(.later, "q1"), FakeNewsroom.opened(FakeNewsroom.session),
            Event(EventName(rawValue: "weather"), "it rains"),
        ]
        try await TestServer.run { server async throws in
            let newsroom = server.newsroom
            var stream = try await server.client.events().makeAsyncIterator()
            let snapshot = FakeNewsroom.snapshot(
                try await newsroom.presence(), try await newsroom.locks())
            #expect(try await stream.next() == snapshot)
            for event in events {
                newsroom.hub.publish(event)
                #expect(try await stream.next() == event)
            }
        }
    }

    @Test func `streaming a loss does not mark it as seen`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            server.newsroom.hub.publish(Self.lost)
            #expect(try await stream.next() == Self.lost)
            #expect(try await server.client.notices().map(\.notice) == ["n1", "n2"])
        }
    }

    @Test func `an event has a name and one data line, and an id follows the initial events`()
        async throws
    {
        try await TestServer.run { server async throws in
            try await RawConnection.open(server.socket) { inbound, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                var text = ""
                while !text.contains("-0\n\n"), let chunk = try await inbound.next() {
                    text += String(buffer: chunk)
                }
                #expect(text.contains("text/event-stream"))
                #expect(text.contains("event: snapshot\ndata: {\"event\":\"snapshot\""))
                #expect(text.split(separator: "id: ").count == 2, "only the end marker has an id")
            }
        }
    }

    @Test func `an idle stream is kept alive`() async throws {
        var pace = StreamLimits()
        pace.heartbeat = .milliseconds(10)
        try await TestServer.run(pace: pace) { server async throws in
            try await RawConnection.open(server.socket) { inbound, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                var text = ""
                while !text.contains(": still here\n\n"), let chunk = try await inbound.next() {
                    text += String(buffer: chunk)
                }
                #expect(text.contains(": still here\n\n"))
            }
        }
    }

    @Test func `a stalled reader is disconnected, which frees its stream slot`()
        async throws
    {
        var pace = StreamLimits()
        pace.streams = 1
        pace.heartbeat = .milliseconds(50)
        try await TestServer.run(pace: pace, hub: EventHub(capacity: 8)) { server async throws in
            let hub = server.newsroom.hub
            try await RawConnection.open(server.socket) { _, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                for await _ in server.newsroom.subscriptions { break }
                let note = String(repeating: "x", count: 16_384)
                let lock = FakeNewsroom.lock(
                    "budget", FakeNewsroom.ada, request: LockRequest { $0.note = note })
                // Publishes more than the kernel buffers, until the hub drops the reader.
                while hub.count > 0 {
                    hub.publish(.change(.claimed, of: "budget", lock: lock))
                    await Task.yield()
                }
                while try await Self.firstWords(server.socket).contains(" 429 ") {}
            }
        }
    }

    @Test func `heartbeats do not accumulate for a stalled reader`() async throws {
        var pace = StreamLimits()
        pace.heartbeat = .milliseconds(1)
        try await TestServer.run(pace: pace) { server async throws in
            try await RawConnection.open(server.socket) { _, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                for await _ in server.newsroom.subscriptions { break }
                while server.newsroom.hub.count > 0 { await Task.yield() }
            }
        }
    }

    private static func firstWords(_ socket: String) async throws -> String {
        try await RawConnection.open(socket) { inbound, outbound in
            let request = RawConnection.request("GET /v1/events")
            try await outbound.write(ByteBuffer(string: request))
            return try await inbound.next().map { String(buffer: $0) } ?? ""
        }
    }

    @Test func `a slow reader gets an overflow event, and other readers get every event`() {
        let hub = EventHub(capacity: 4)
        let slow = hub.subscribe(startingWith: [FakeNewsroom.snapshot([], [])])
        let quick = hub.subscribe(startingWith: [])
        #expect(quick.told()?.id != nil)
        for behind in 1...10 {
            hub.publish(Self.claimed)
            #expect(quick.told()?.event == Self.claimed)
            #expect(hub.count == (behind > 4 ? 1 : 2))
        }
        #expect(slow.told()?.event?.name == .snapshot)
        #expect(slow.told()?.id != nil, "the marker after the initial events")
        #expect(slow.told()?.event == .overflow)
        #expect(slow.hasEnded && !quick.hasEnded)
    }

    @Test func `a reader that pauses while its socket fills misses nothing`() async throws {
        let events = (0..<1_000).map {
            Event(.claimed, String(repeating: "x", count: 4_000), of: "article-\($0)")
        }
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            events.forEach(server.newsroom.hub.publish)
            for event in events { try #require(try await stream.next()?.article == event.article) }
        }
    }

    @Test func `the client throws after an overflow`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            server.newsroom.hub.publish(.overflow)
            await #expect(throws: ClientError.tooSlow) { try await stream.next() }
        }
    }

    @Test func `a client that disconnects is unsubscribed immediately`() async throws {
        try await TestServer.run { server async throws in
            let hub = server.newsroom.hub
            try await RawConnection.open(server.socket) { inbound, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                _ = try await inbound.next()
                #expect(hub.count == 1)
            }
            while hub.count > 0 { await Task.yield() }
        }
    }

    @Test func `the stream limit is enforced`() async throws {
        var pace = StreamLimits()
        pace.streams = 1
        try await TestServer.run(pace: pace) { server async throws in
            var first = try await server.client.events().makeAsyncIterator()
            _ = try await first.next()
            let answer = try await RawConnection.exchange(
                server.socket, RawConnection.request("GET /v1/events"))
            #expect(answer.hasPrefix("HTTP/1.1 429 "))
        }
    }

    @Test func `a daemon that stops closes its streams cleanly`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            await server.stop()
            #expect(try await stream.next() == nil)
        }
    }
}
