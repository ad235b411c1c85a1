import APITestSupport
import BylineClient
import NIOCore
import TestSupport
import Testing

@testable import LocalAPI

@Suite(.long, .timeLimit(.minutes(3))) struct SessionRouteTests {
    @Test func `a session's stream begins with its id and its articles`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let id = try await ada.openSession().id
        try await ada.claim("budget") { $0.session = id }
        var stream = try await ada.client.session(id).makeAsyncIterator()
        let opened = try #require(try await stream.next())
        #expect(opened.name == .session && opened.session == id && opened.articles == ["budget"])
        try await ada.release("budget")
        let move = try #require(ada.events(.moved).first)
        #expect(try await stream.next() == move)
    }

    @Test func `a session is resumed and ended by its id`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let id = String(repeating: "0a", count: 16)
        var stream = try await ada.client.session(id).makeAsyncIterator()
        #expect(try await stream.next()?.session == id)
        try await ada.claim("budget") { $0.session = id }
        #expect(try await ada.client.endSession(id) == ["budget"])
        await #expect(throws: ClientError.self) { try await ada.client.endSession("none") }
    }

    @Test func `a session that cannot be opened is an error, and uses no stream slot`() async throws
    {
        var pace = StreamLimits()
        pace.sessions = 1
        let (ada, _) = try await TestOffice.pair()
        try await ada.serve(pace: pace) { server async throws in
            for _ in 0..<3 {
                await #expect(throws: ClientError.self) {
                    for try await _ in try await server.client.session("invalid") {}
                }
            }
            var stream = try await server.client.session().makeAsyncIterator()
            #expect(try await stream.next()?.name == .session)
        }
    }

    @Test func `sessions have their own limit, and a link knows when it has met it`() async throws {
        var pace = StreamLimits()
        pace.sessions = 2
        pace.streams = 1
        let (ada, _) = try await TestOffice.pair()
        try await ada.serve(pace: pace) { server async throws in
            let links = (0..<2).map { _ in SessionLink(client: server.client) }
            for link in links { await link.waitUntilOpen(for: .generous) }
            let refused = SessionLink(client: server.client)
            try await eventually("it is refused", within: .generous) { refused.isOverLimit }
            var events = try await server.client.events().makeAsyncIterator()
            #expect(try await events.next()?.name == .snapshot)
            #expect(links.allSatisfy { $0.connection != nil && !$0.isOverLimit })
        }
    }

    @Test(arguments: [false, true])
    func `the session of a program or a tab ends with its connection`(isTab: Bool) async throws {
        let ada = try await TestDaemon.withBoard()
        let browser = try Browser(of: ada.board)
        let request = browser.request(
            "POST /v1/sessions", token: try await browser.token(ada.client), body: "{}")
        let address =
            try isTab ? browser.address : SocketAddress(unixDomainSocketPath: ada.home.socket)
        try await RawConnection.open(address) { inbound, outbound in
            try await outbound.write(ByteBuffer(string: request))
            var text = ""
            while !text.contains("}\n\n"), let chunk = try await inbound.next() {
                text += String(buffer: chunk)
            }
            #expect(text.contains("event: session\n"))
            let id = try #require(text.firstMatch(of: /"session":"(\w+)"/)).1
            #expect(try await ada.claim("budget") { $0.session = String(id) }.outcome == .held)
        }
        try await eventually("its lock is released", within: .generous) {
            await ada.world.advance(by: .seconds(11))
            return try await ada.lock(of: "budget") == nil
        }
    }

    @Test func `an activity report is refused without an open session or a state`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let id = try await ada.openSession().id
        let report = ActivityRequest(state: .idle, viewing: ["a"])
        try await ada.client.report(report, in: id)
        await #expect(throws: ClientError.self) {
            try await ada.client.report(report, in: SessionLink.randomID)
        }
        let answer = try await ada.http("POST /v1/sessions/\(id)/activity", body: "{}")
        #expect(answer.hasPrefix("HTTP/1.1 400 "))
    }
}
