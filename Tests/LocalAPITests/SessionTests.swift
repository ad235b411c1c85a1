import BylineClient
import NIOCore
import Testing

@testable import LocalAPI

@Suite struct SessionTests {
    @Test func `a session's stream begins with its id and its articles`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.session().makeAsyncIterator()
            let id = FakeNewsroom.session
            #expect(try await stream.next() == FakeNewsroom.opened(id))
            let move = Event(.moved, "mayor is back", of: "mayor") { $0.session = id }
            server.newsroom.hub.publish(move)
            #expect(try await stream.next() == move)
        }
    }

    @Test func `a session is resumed and ended by its id`() async throws {
        try await TestServer.run { server async throws in
            let id = String(repeating: "0a", count: 16)
            var stream = try await server.client.session(id).makeAsyncIterator()
            #expect(try await stream.next()?.session == id)
            #expect(try await server.client.endSession(id) == ["mayor"])
            await #expect(throws: ClientError.self) { try await server.client.endSession("none") }
        }
    }

    @Test func `a connection that closes is reported`() async throws {
        try await TestServer.run { server async throws in
            try await RawConnection.open(server.socket) { inbound, outbound in
                let request = RawConnection.request("POST /v1/sessions", body: "{}")
                try await outbound.write(ByteBuffer(string: request))
                var text = ""
                while !text.contains("\n\ndata"), !text.contains("mayor"),
                    let chunk = try await inbound.next()
                {
                    text += String(buffer: chunk)
                }
                #expect(text.contains("event: session\n"))
            }
            var closings = server.newsroom.closings.makeAsyncIterator()
            #expect(await closings.next() == FakeNewsroom.session)
        }
    }

    @Test func `a session that cannot be opened is an error, and uses no stream slot`() async throws
    {
        var pace = StreamLimits()
        pace.streams = 1
        try await TestServer.run(pace: pace) { server async throws in
            for _ in 0..<3 {
                await #expect(throws: ClientError.self) {
                    for try await _ in try await server.client.session("full") {}
                }
            }
            var stream = try await server.client.session().makeAsyncIterator()
            #expect(try await stream.next()?.name == .session)
        }
    }
}
