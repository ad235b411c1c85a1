import APITestSupport
import BylineClient
import Foundation
import NIOCore
import Testing

@testable import LocalAPI

/// Tests the origins that an editor allows on the board, and how their pages get a code.
@Suite(.timeLimit(.minutes(3))) struct BoardOriginTests {
    private static let cms = "https://cms.example"
    private static let page = ["Origin: https://cms.example", "Sec-Fetch-Site: cross-site"]

    private static func change(_ origin: String, allowed: Bool) -> String {
        "{\"origin\":\"\(origin)\",\"allowed\":\(allowed)}"
    }

    @Test func `a page gets a code only while its origin is allowed`() async throws {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            let request = "{\"origin\":\"\(Self.cms)\"}"
            let early = try await browser.ask("POST /v1/board/codes", token: token, body: request)
            #expect(early.status == 403)

            let addition = Self.change(Self.cms, allowed: true)
            _ = try await browser.ask("POST /v1/board/origins", token: token, body: addition)
            let list = try await browser.ask("GET /v1/board/origins", token: token)
            let origins = try list.decoded([AllowedOrigin].self)
            #expect(origins == [AllowedOrigin(origin: Self.cms, fixed: false)])
            let code = try await browser.ask("POST /v1/board/codes", token: token, body: request)
            let grant = try await browser.ask("POST /v1/board/token", Self.page, body: code.body)
            #expect(grant.status == 200)

            for line in ["POST /v1/board/codes", "POST /v1/board/origins"] {
                let byPage = try await browser.ask(line, token: token, Self.page, body: addition)
                #expect(byPage.status == 403, "\(line)")
                let unsigned = try await browser.ask(line, body: addition)
                #expect(unsigned.status == 401, "\(line)")
            }

            let removal = Self.change(Self.cms, allowed: false)
            _ = try await browser.ask("POST /v1/board/origins", token: token, body: removal)
            let late = try await browser.ask("GET /v1/locks", token: token, Self.page)
            #expect(late.status == 403)
        }
    }

    @Test func `the open stream of a removed origin ends without a further event`() async throws {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            _ = try server.board.apply(OriginChange(origin: Self.cms, allowed: true))
            let request = browser.request("GET /v1/events", token: token, Self.page)
            try await RawConnection.open(browser.address) { inbound, outbound in
                try await outbound.write(ByteBuffer(string: request))
                var text = String(buffer: try #require(try await inbound.next()))
                _ = try server.board.apply(OriginChange(origin: Self.cms, allowed: false))
                server.hub.publish(.change(.released, of: "embargoed", lock: nil))
                while let chunk = try await inbound.next() { text += String(buffer: chunk) }
                #expect(text.hasPrefix("HTTP/1.1 200") && !text.contains("embargoed"))
            }
        }
    }

    @Test func `an invalid origin and the board's own are refused`() async throws {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            let own = ["http://127.0.0.1:\(browser.port)", "http://a.localhost:\(browser.port)"]
            for origin in own + ["cms.example", "https://cms.example/", "null", "*"] {
                let body = Self.change(origin, allowed: true)
                let answer = try await browser.ask(
                    "POST /v1/board/origins", token: token, body: body)
                #expect(answer.status == 400, "\(origin)")
            }
            #expect(server.board.allowedOrigins.isEmpty)
        }
    }

    @Test func `an added origin survives a restart, and a configured one cannot be removed`() throws
    {
        let home = TestServer.freshHome()
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: home) }
        let configured = try WebOrigin("https://wiki.example")
        let board = Board(ports: [], allowing: [configured], home: home)
        _ = try board.apply(OriginChange(origin: Self.cms, allowed: true))
        #expect(throws: APIError.self) {
            try board.apply(OriginChange(origin: "https://wiki.example", allowed: false))
        }
        let next = Board(ports: [], allowing: [], home: home)
        #expect(next.allowedOrigins == [AllowedOrigin(origin: Self.cms, fixed: false)])
    }

    @Test func `only a whole tab is redirected to this run's host name`() async throws {
        try await TestServer.runBoard { server, browser in
            let target = "http://\(server.board.host):\(browser.port)/?connect"
            for destination in ["document", "iframe", "object", "empty"] {
                let headers = ["Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: \(destination)"]
                let answer = try await browser.ask("GET /?connect", headers)
                let location: String? = destination == "document" ? target : nil
                #expect(answer.status == (location == nil ? 403 : 303), "\(destination)")
                #expect(answer.header("Location") == location, "\(destination)")
            }
        }
    }
}
