import APITestSupport
import BylineClient
import TestSupport
import Testing

@testable import LocalAPI

/// Tests application actions through the client, the routes and the command line.
@Suite(.long, .timeLimit(.minutes(3))) struct ActionRouteTests {
    private struct Flag: Codable, Equatable {
        let article: String
        let count: Int?
    }

    @Test func `an action is delivered unchanged, with its author`() async throws {
        let (ada, _) = try await TestOffice.pair()
        var stream = try await ada.client.events().compactMap(\.action).makeAsyncIterator()
        let content = ActionContent(
            payload: .object([
                "flags": .array([.bool(true), .null, .integer(1), .number(0.5)]),
                "title": .string("a/b \u{1F5DE}"),
            ]), error: true, meta: ["tab": .integer(3), "byline": .string("forged")])
        let now = Timestamp(milliseconds: ada.world.time.wall)
        let id = try await ada.client.emit("cms/flagged", content)
        let action = try #require(try await stream.next())
        #expect(action.type == "cms/flagged" && action.emission.id == id)
        #expect(action.emission.by.isSelf && action.emission.by.editor == "Ada")
        #expect(action.content.payload == content.payload && action.content.error == true)
        #expect(action.content.meta == ["tab": .integer(3)])
        let json = String(decoding: try APICoding.encode(action), as: UTF8.self)
        #expect(json.contains(#""meta":{"byline":{"at":"\#(now)"#) && json.contains(#""tab":3"#))
        let kept = try await ada.client.actions("cms/")
        #expect(kept.map(\.emission.id) == [id] && kept.map(\.content) == [action.content])
        #expect(try await ada.client.actions("chat/") == [])
    }

    @Test func `a program reads typed payloads, and resumes from a cursor`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let client = ada.client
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
        try ada.hub.publish(.emitted(try #require(last)))
        try await client.emit("cms/flagged", Flag(article: "sports", count: nil))
        #expect(try await next.next()?.payload.article == "sports")
    }

    @Test func `the command emits an action with or without a payload, and rejects invalid JSON`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        let first = try await ada.command("emit", "cms/flagged", #"{"a": 1}"#)
        #expect(first.status == 0 && first.output == "Emitted cms/flagged.\n")
        let second = try await ada.command("emit", "cms/seen", "--json")
        let wrong = try await ada.command("emit", "cms/flagged", "{a: 1}")
        #expect(wrong.status == 64 && wrong.errors.contains("quote it for the shell"))
        let script = #"printf '[1\n2]' | "$0" "$@""#
        let piped = try await Command(["emit", "a/b", "-"], home: ada.home.state, script: script)
            .result()
        #expect(piped.errors.contains("line 2 needs a comma or ]; correct it"))
        let told = try await grace.client.actions()
        #expect(second.output == "{\"id\":\"\(told.last?.emission.id ?? "")\"}\n")
        #expect(told.map(\.content.payload) == [.object(["a": .integer(1)]), nil])
    }
}
