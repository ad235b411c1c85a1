import BylineClient
import LocalAPI
import TestSupport
import Testing

/// Tests lists and streams that are filtered by desk.
@Suite struct DeskTests {
    private static let sports = LockRequest { $0.desk = "sports" }

    @Test func `locks and presence are filtered by desk`() async throws {
        try await TestServer.run { server async throws in
            let lock = try await server.client.perform(.claim, "match", Self.sports).lock
            #expect(try await server.client.locks(desk: "sports") == [lock])
            #expect(try await server.client.locks(desk: "a&b=c").isEmpty)
            #expect(try await server.client.locks().count == 2)
            let politics = try await server.client.presence(desk: "politics")
            #expect(politics.map(\.editor) == ["Grace"])
            #expect(try await server.client.presence(desk: "sports").isEmpty)
        }
    }

    @Test func `a filtered stream has its desk's events, member events and every loss`()
        async throws
    {
        try await TestServer.run { server async throws in
            let (ada, grace) = (FakeNewsroom.ada, FakeNewsroom.grace)
            let match = FakeNewsroom.lock("match", grace, request: Self.sports)
            let mayor = FakeNewsroom.lock("mayor", grace)
            let here = FakeNewsroom.presence(grace, editing: [])
            let told: [Event] = [
                .change(.claimed, of: "match", lock: match),
                .change(.released, of: "match", desk: "sports", lock: nil),
                .change(.withdrawn, of: "match", desk: "sports", lock: nil, by: ada),
                .member(here, isHere: false), FakeNewsroom.lost("mayor", .tie, "n"),
            ]
            let unannounced: [Event] = [
                .change(.claimed, of: "mayor", lock: mayor),
                .change(.released, of: "mayor", lock: nil),
                .change(.orphaned, of: "mayor", lock: mayor),
            ]
            var stream = try await server.client.events(EventFilter(desk: "sports"))
                .makeAsyncIterator()
            #expect(try await stream.next()?.name == .snapshot)
            for event in unannounced + told { server.newsroom.hub.publish(event) }
            for event in told { #expect(try await stream.next() == event) }
        }
    }

    @Test func `commands filter by desk, and report an empty result`() async throws {
        try await TestServer.run { server async throws in
            _ = try await server.client.perform(.claim, "match", Self.sports)
            let locks = try await Command.run(["locks", "--desk", "sports"], home: server.home)
            #expect(locks.output.contains("match") && !locks.output.contains("mayor"))
            let who = try await Command.run(["who", "--desk", "politics"], home: server.home)
            #expect(who.output.contains("Grace") && !who.output.contains("Ada"))
            let none = try await Command.run(["locks", "--desk", "nope"], home: server.home)
            #expect(none.status == 0 && none.output == "No article of the desk nope is held.\n")
            let nobody = try await Command.run(["who", "--desk", "nope"], home: server.home)
            #expect(nobody.output == "Nobody is editing an article of the desk nope.\n")
            let command = Command(["watch", "--desk", "sports"], home: server.home)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            let mayor = FakeNewsroom.lock("mayor", FakeNewsroom.grace)
            server.newsroom.hub.publish(.change(.claimed, of: "mayor", lock: mayor))
            server.newsroom.hub.publish(
                .change(.released, of: "match", desk: "sports", lock: nil))
            await server.watchersAreBack()
            command.interrupt()
            let lines = try await watched.output.split(separator: "\n")
            #expect(lines.count == 2)
            #expect(lines[0].hasSuffix("held: match"))
            #expect(lines[1].hasSuffix("match was released; it is free"))
        }
    }

    @Test(arguments: ["who", "locks", "watch", "history"])
    func `an empty or overlong desk name is a usage error`(command: String) async throws {
        let long = String(repeating: "d", count: 65)
        for (desk, cause) in [("", "is empty"), (long, "at most 64")] {
            let result = try await Command.run([command, "--desk", desk], home: "/nowhere")
            #expect(result.status == 64 && result.errors.contains("the desk's name"))
            #expect(result.errors.contains(cause))
        }
    }

    @Test(arguments: ["presence", "locks", "events"])
    func `an invalid query is rejected`(route: String) async throws {
        try await TestServer.run { server async throws in
            for query in ["desk=", "dsk=sports", "desk=%", "desk=a&desk=b"] {
                let raw = try await RawConnection.exchange(
                    server.socket, RawConnection.request("GET /v1/\(route)?\(query)"))
                #expect(raw.hasPrefix("HTTP/1.1 400 ") && raw.contains("badRequest"), "\(raw)")
            }
        }
    }
}
