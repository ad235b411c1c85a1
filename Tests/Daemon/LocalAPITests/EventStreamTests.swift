import APITestSupport
import BylineClient
import NIOCore
import Testing

@testable import LocalAPI

@Suite(.timeLimit(.minutes(1))) struct EventStreamTests {
    static let claimed = Event.change(
        .claimed, of: "budget", lock: Sample.lock("budget", Sample.ada))
    static let lost = Sample.lost("budget", .tie, "n1")

    @Test func `a stream starts with a snapshot and continues with live events`() async throws {
        let events = [
            Self.claimed, .change(.released, of: "budget", lock: nil), Self.lost,
            .member(Sample.presence(Sample.grace, editing: ["mayor"]), isHere: true),
            Event(.answered, "later", of: "mayor") { $0.answer = .later },
            Event(.session, "the session is open") { $0.articles = ["mayor"] },
            Event(EventName(rawValue: "weather"), "it rains"),
        ]
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            #expect(try await stream.next() == Sample.snapshot([], []))
            for event in events {
                server.hub.publish(event)
                #expect(try await stream.next() == event)
            }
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
            let hub = server.hub
            try await RawConnection.open(server.socket) { _, outbound in
                let request = RawConnection.request("GET /v1/events")
                try await outbound.write(ByteBuffer(string: request))
                while server.hub.subscriptionCount == 0 { await Task.yield() }
                let note = String(repeating: "x", count: 16_384)
                let lock = Sample.lock(
                    "budget", Sample.ada, request: LockRequest { $0.note = note })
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
                while server.hub.subscriptionCount == 0 { await Task.yield() }
                while server.hub.count > 0 { await Task.yield() }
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

    @Test func `events that list many locks are kept only until they are read`() throws {
        let hub = EventHub(capacity: 16)
        let reader = hub.subscribe(startingWith: [])
        let start = try #require(reader.told()?.id)
        let large = Sample.snapshot([], (0..<17).map { Sample.lock("story-\($0)", Sample.ada) })
        hub.publish(large)
        let read = try #require(reader.told())
        hub.publish(Self.claimed)
        #expect(read.event == large && hub.subscribe(after: start) == nil)
        #expect(read.id.flatMap { hub.subscribe(after: $0) }?.told()?.event == Self.claimed)
    }

    @Test func `a slow reader gets an overflow event, and other readers get every event`() {
        let hub = EventHub(capacity: 4)
        let slow = hub.subscribe(startingWith: [Sample.snapshot([], [])])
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
            events.forEach(server.hub.publish)
            for event in events { try #require(try await stream.next()?.article == event.article) }
        }
    }

    @Test func `gathered events of any size arrive in order, before their stream ends`()
        async throws
    {
        let events = (0..<300).map { number in
            let size = number % 50 == 7 ? 40_000 : number
            return Event(.claimed, String(repeating: "x", count: size), of: "article-\(number)")
        }
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            events.forEach(server.hub.publish)
            server.hub.finish()
            for event in events { try #require(try await stream.next()?.article == event.article) }
        }
    }

    @Test func `the client throws after an overflow`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            server.hub.publish(.overflow)
            await #expect(throws: ClientError.tooSlow) { try await stream.next() }
        }
    }

    @Test func `a client that disconnects is unsubscribed immediately`() async throws {
        try await TestServer.run { server async throws in
            let hub = server.hub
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
