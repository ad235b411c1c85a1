import APITestSupport
import BylineClient
import Foundation
import NIOCore
import Synchronization
import Testing
import Web

@testable import LocalAPI

/// Tests the board's listener with the requests that its page sends.
@Suite struct BoardTests {
    @Test(arguments: [
        ("/", "text/html; charset=utf-8", "<!doctype html>"),
        ("/board.js", "text/javascript; charset=utf-8", "import"),
        ("/byline-redux.js", "text/javascript; charset=utf-8", "/v1/board/token"),
        ("/board.css", "text/css; charset=utf-8", "{"),
    ])
    func `the static files need no token, and have strict security headers`(
        path: String, type: String, text: String
    ) async throws {
        try await TestServer.runBoard { _, browser in
            let answer = try await browser.ask("GET \(path)")
            #expect(answer.status == 200)
            #expect(answer.body.contains(text))
            for (name, value) in [
                ("Content-Type", type), ("X-Content-Type-Options", "nosniff"),
                ("Referrer-Policy", "no-referrer"), ("X-Frame-Options", "DENY"),
                ("Cross-Origin-Opener-Policy", "same-origin"),
                ("Cross-Origin-Resource-Policy", "same-origin"), ("Cache-Control", "no-store"),
                (
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; "
                        + "connect-src 'self'; img-src 'self' data:; base-uri 'none'; "
                        + "form-action 'none'; frame-ancestors 'none'"
                ),
            ] {
                #expect(answer.header(name) == value, "\(name)")
            }
            #expect(answer.header("Access-Control-Allow-Origin") == nil)
        }
    }

    @Test func `exactly the files that the page references are served`() async throws {
        try await TestServer.runBoard { _, browser in
            var waiting = ["/"]
            var seen: Set<String> = []
            while let path = waiting.popLast() {
                guard seen.insert(path).inserted else { continue }
                let answer = try await browser.ask("GET \(path)")
                #expect(answer.status == 200, "\(path)")
                let named = answer.body.matches(
                    of: #/(?:(?:from|import) "\./|href="|src=")([\w.-]+)"/#)
                waiting += named.map { "/\($0.output.1)" }
            }
            let unnamed = ["index.html", "byline-socket.js"]
            let own = WebFiles.all.keys.filter { !$0.hasPrefix("setup.") && !unnamed.contains($0) }
            #expect(seen == Set(own.map { "/\($0)" } + ["/", "/version.js"]))
            for path in ["/other.js", "/board", "/%2E%2E", "/index.html", "/setup.html"] {
                let answer = try await browser.ask("GET \(path)")
                #expect(answer.status == 404 && answer.error == "noRoute", "\(path)")
            }
        }
    }

    @Test func `each run uses a new host name, so that no old service worker applies`()
        async throws
    {
        let names = Mutex<Set<Substring>>([])
        for _ in 0..<3 {
            try await TestServer.runBoard { server, _ in
                let links = [
                    try await server.client.boardLink(), try await server.client.boardLink(),
                ]
                let hosts = Set(links.map { $0.url.prefix { $0 != "#" }.prefix { $0 != "." } })
                #expect(hosts.count == 1, "the links of one run share it")
                names.withLock { $0.formUnion(hosts) }
            }
        }
        #expect(names.withLock(\.count) == 3)
    }

    @Test func `a cross-site link may open only the board's page, under this run's host name`()
        async throws
    {
        try await TestServer.runBoard { server, browser in
            let host =
                try #require(URL(string: try await server.client.boardLink().url)?.host) + ":PORT"
            let token = try await browser.token(server.client)
            let link = ["Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document"]
            #expect(try await browser.ask("GET /", host: host, link).status == 200)
            #expect(
                try await browser.ask("GET /", host: "board-0.localhost:PORT", link).status == 403)
            #expect(
                try await browser.ask("GET /v1/locks", token: token, host: host, link).status == 403
            )
        }
    }

    @Test func `localhost and 127.0.0.1 both work, each for its own origin`() async throws {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            for host in ["127.0.0.1:PORT", "localhost:PORT"] {
                let own = try await browser.ask(
                    "POST /v1/locks/a/claim", token: token, host: host,
                    ["Origin: http://\(host)", "Sec-Fetch-Site: same-origin"])
                #expect(own.status == 200, "\(host)")
            }
            let crossed = try await browser.ask(
                "GET /v1/locks", token: token, host: "localhost:PORT",
                ["Origin: http://127.0.0.1:PORT"])
            #expect(crossed.status == 403)
        }
    }

    @Test func `an event stream delivers live events, and ends when the page disconnects`()
        async throws
    {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            let hub = server.hub
            try await RawConnection.open(try browser.address) { inbound, outbound in
                let request = browser.request("GET /v1/events", token: token)
                try await outbound.write(ByteBuffer(string: request))
                var text = ""
                while !text.contains("\n\n"), let chunk = try await inbound.next() {
                    text += String(buffer: chunk)
                }
                #expect(text.contains("text/event-stream"))
                #expect(text.contains("nosniff") && text.contains("no-store"))
                #expect(text.contains("event: snapshot\ndata: {"))
                hub.publish(EventStreamTests.claimed)
                while !text.contains("event: claimed"), let chunk = try await inbound.next() {
                    text += String(buffer: chunk)
                }
                #expect(text.contains(try Regex("id: [0-9a-f]+-1\nevent: claimed\n")))
            }
            while hub.count > 0 { await Task.yield() }
        }
    }

    @Test func `pages and programs share the stream limit`() async throws {
        var pace = StreamLimits()
        pace.streams = 1
        try await TestServer.runBoard(pace: pace) { server, browser in
            let token = try await browser.token(server.client)
            var stream = try await server.client.events().makeAsyncIterator()
            _ = try await stream.next()
            #expect(try await browser.ask("GET /v1/events", token: token).status == 429)
        }
    }

    @Test func `a daemon that stops closes the board's streams cleanly`() async throws {
        try await TestServer.runBoard { server, browser in
            let token = try await browser.token(server.client)
            let text = try await RawConnection.open(try browser.address) { inbound, outbound in
                let request = browser.request("GET /v1/events", token: token)
                try await outbound.write(ByteBuffer(string: request))
                var text = ""
                while let chunk = try await inbound.next() {
                    if text.isEmpty { await server.stop() }
                    text += String(buffer: chunk)
                }
                return text
            }
            #expect(text.hasSuffix("0\r\n\r\n"))
        }
    }

    @Test func `without a configured port, the board falls back if the default port is in use`()
        async throws
    {
        let first = Board()
        let second = Board()
        try await TestServer.run(board: first) { _ in
            try await TestServer.run(board: second) { server async throws in
                let url = try #require(second.status.url)
                // Either may have fallen back: another process can free the port between them.
                #expect(first.status.url != nil && url != first.status.url)
                let port = try #require(URL(string: url)?.port)
                #expect(try await server.client.boardLink().url.contains(":\(port)/#"))
                #expect(second.warnings.isEmpty)
                let page = try await Browser(of: server.board).ask("GET /")
                #expect(page.status == 200)
            }
        }
    }

    @Test func `if the board is disabled, a link request fails with the reason`() async throws {
        try await TestServer.run { server async throws in
            #expect(server.board.warnings.isEmpty)
            let error = await #expect(throws: ClientError.self) {
                try await server.client.boardLink()
            }
            #expect(error?.description.contains("--no-board") == true)
        }
    }
}
