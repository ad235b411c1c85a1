import BylineClient
import Foundation
import Synchronization
import TestSupport
import Testing

@testable import LocalAPI

/// Tests application actions through the client, the routes and the command line.
@Suite(.timeLimit(.minutes(1))) struct ActionTests {
    private struct Flag: Codable, Equatable {
        let article: String
        let count: Int?
    }

    @Test func `an action is delivered unchanged, with its author`() async throws {
        try await TestServer.run { server async throws in
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            let content = ActionContent(
                payload: .object([
                    "flags": .array([.bool(true), .null, .integer(1), .number(0.5)]),
                    "title": .string("a/b \u{1F5DE}"),
                ]), error: true, meta: ["tab": .integer(3), "byline": .string("forged")])
            let id = try await server.client.emit("cms/flagged", content)
            let action = try #require(try await stream.next()?.action)
            #expect(action.type == "cms/flagged" && action.emission.id == id)
            #expect(action.emission.by == FakeNewsroom.ada)
            #expect(action.content.payload == content.payload && action.content.error == true)
            #expect(action.content.meta == ["tab": .integer(3)])
            let json = String(decoding: try APICoding.encode(action), as: UTF8.self)
            #expect(json.contains(#""meta":{"byline":{"at":"2025"#) && json.contains(#""tab":3"#))
            #expect(try await server.client.actions("cms/") == [action])
            #expect(try await server.client.actions("chat/") == [])
        }
    }

    @Test func `a missing payload differs from a null payload`() throws {
        for json in [#"{"type":"a"}"#, #"{"payload":null,"type":"a"}"#] {
            let request = try APICoding.decode(ActionRequest.self, from: Data(json.utf8))
            #expect(String(decoding: try APICoding.encode(request), as: UTF8.self) == json)
        }
    }

    @Test func `a payload that is nested too deeply is rejected at any depth`() {
        for depth in [33, 60, 500] {
            for (open, close) in [("[", "]"), (#"{"a":"#, "}")] {
                let value =
                    String(repeating: open, count: depth) + "1"
                    + String(repeating: close, count: depth)
                #expect(throws: DecodingError.self) {
                    try APICoding.decode(
                        ActionRequest.self, from: Data(#"{"type":"a","payload":\#(value)}"#.utf8))
                }
            }
        }
    }

    @Test func `a program reads typed payloads, and resumes from a cursor`() async throws {
        try await TestServer.run { server async throws in
            let client = server.client
            var cursor = ActionCursor()
            var stream = try await client.actions("cms/", of: Flag.self).makeAsyncIterator()
            try await client.emit("cms/flagged", Flag(article: "budget", count: nil))
            try await client.emit("chat/said", Flag(article: "none", count: 0))
            try await client.emit("cms/other", ["no", "flag"])
            try await client.emit("cms/flagged", Flag(article: "mayor", count: 2))
            for article in ["budget", "mayor"] {
                let action = try #require(try await stream.next())
                #expect(action.payload.article == article && action.type == "cms/flagged")
                #expect(cursor.insert(action.emission) == true)
                #expect(cursor.insert(action.emission) == false)
            }
            var next = try await client.actions("cms/", of: Flag.self, after: cursor)
                .makeAsyncIterator()
            let last = try await client.actions().last
            server.newsroom.hub.publish(.emitted(try #require(last)))
            try await client.emit("cms/flagged", Flag(article: "sports", count: nil))
            #expect(try await next.next()?.payload.article == "sports")
        }
    }

    @Test func `the command emits an action with or without a payload, and rejects invalid JSON`()
        async throws
    {
        try await TestServer.run { server async throws in
            let home = server.home
            let first = try await Command.run(["emit", "cms/flagged", #"{"a": 1}"#], home: home)
            #expect(first.status == 0 && first.output == "Emitted cms/flagged.\n")
            let second = try await Command.run(["emit", "cms/seen", "--json"], home: home)
            #expect(second.output == "{\"id\":\"2-aa\"}\n")
            let wrong = try await Command.run(["emit", "cms/flagged", "{a: 1}"], home: home)
            #expect(wrong.status == 64 && wrong.errors.contains("is not JSON"))
            let told = server.newsroom.emitted.withLock { $0.map(\.content.payload) }
            #expect(told == [.object(["a": .integer(1)]), nil])
        }
    }
}
