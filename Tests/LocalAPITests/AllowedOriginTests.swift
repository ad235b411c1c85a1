import BylineClient
import Testing

@testable import LocalAPI

/// Tests pages from other origins that the user has allowed.
@Suite struct AllowedOriginTests {
    private static let cms = "https://cms.example"

    @Test func `an allowed page passes the preflight, and needs a token`() async throws {
        try await TestServer.runBoard(allowing: [Self.cms]) { server, browser in
            let headers = ["Origin: \(Self.cms)", "Sec-Fetch-Site: cross-site"]
            let preflight = try await browser.ask(
                "OPTIONS /v1/locks/a/claim", type: nil,
                headers + [
                    "Access-Control-Request-Method: POST",
                    "Access-Control-Request-Headers: authorization,content-type",
                ])
            #expect(preflight.status == 204)
            #expect(preflight.header("Access-Control-Allow-Origin") == Self.cms)
            #expect(preflight.header("Access-Control-Allow-Methods") == "GET, POST, DELETE")
            #expect(
                preflight.header("Access-Control-Allow-Headers")
                    == "Authorization, Content-Type, Last-Event-ID")
            #expect(preflight.header("Vary") == "Origin")
            #expect(preflight.header("Access-Control-Allow-Credentials") == nil)
            #expect(preflight.header("Access-Control-Allow-Private-Network") == nil)

            let stranger = try await browser.ask("GET /v1/locks", headers)
            #expect(stranger.status == 401)
            #expect(
                stranger.header("Access-Control-Allow-Origin") == Self.cms, "the error is readable")
            let code = try Browser.code(of: try await server.client.boardLink().url)
            let redeemed = try await browser.ask(
                "POST /v1/board/token", headers, body: "{\"code\":\"\(code)\"}")
            let token = try redeemed.decoded(LocalAPI.BoardToken.self).token
            let claim = try await browser.ask("POST /v1/locks/a/claim", token: token, headers)
            #expect(claim.status == 200)
            #expect(claim.header("Access-Control-Allow-Origin") == Self.cms)
            #expect(claim.header("Vary") == "Origin")
            #expect(try await server.newsroom.lock(of: "a") != nil)
        }
    }

    @Test func `an allowed page can edit, but cannot invite or link devices`() async throws {
        try await TestServer.runBoard(allowing: [Self.cms]) { server, browser in
            let token = try await browser.token(server.client)
            func status(_ line: String, _ headers: [String]) async throws -> Int {
                try await browser.ask(line, token: token, headers).status
            }
            let page = ["Origin: \(Self.cms)", "Sec-Fetch-Site: cross-site"]
            for line in ["GET /v1/locks", "GET /v1/presence", "POST /v1/locks/a/claim"] {
                #expect(try await status(line, page) == 200, "\(line)")
            }
            for line in [
                "POST /v1/invites", "GET /v1/devices", "POST /v1/devices", "GET /v1/members",
                "GET /v1/history", "POST /v1/notices/seen", "GET /v1/status",
            ] {
                #expect(try await status(line, page) == 403, "\(line)")
                #expect(try await status(line, []) != 403, "the board may: \(line)")
            }
        }
    }

    @Test func `an allowed page can use a separate localhost subdomain for each tab`()
        async throws
    {
        try await TestServer.runBoard(allowing: [Self.cms]) { server, browser in
            let token = try await browser.token(server.client)
            func status(_ host: String, origin: String) async throws -> Int {
                try await browser.ask(
                    "GET /v1/locks", token: token, host: host, ["Origin: \(origin)"]
                ).status
            }
            #expect(try await status("tab-1.localhost:PORT", origin: Self.cms) == 200)
            let own = "http://tab-1.localhost:PORT"
            #expect(try await status("tab-1.localhost:PORT", origin: own) == 421)
            let other = "https://evil.example"
            #expect(try await status("tab-1.localhost:PORT", origin: other) == 403)
            for host in [
                ".localhost:PORT", "a.b.localhost:PORT", "a.localhost", "a.localhost:1",
                "a.localhost.evil.example:PORT",
            ] {
                #expect(try await status(host, origin: Self.cms) == 421, "\(host)")
            }
        }
    }

    @Test func `a preflight for private network access is granted`() async throws {
        try await TestServer.runBoard(allowing: [Self.cms]) { _, browser in
            let preflight = try await browser.ask(
                "OPTIONS /v1/locks", type: nil,
                [
                    "Origin: \(Self.cms)", "Access-Control-Request-Method: GET",
                    "Access-Control-Request-Private-Network: true",
                ])
            #expect(preflight.header("Access-Control-Allow-Private-Network") == "true")
        }
    }

    @Test func `an allowed page must also send JSON`() async throws {
        try await TestServer.runBoard(allowing: [Self.cms]) { server, browser in
            let token = try await browser.token(server.client)
            let answer = try await browser.ask(
                "POST /v1/locks/a/claim", token: token, type: "text/plain",
                ["Origin: \(Self.cms)"])
            #expect(answer.status == 415)
        }
    }

    @Test(arguments: [
        "https://cms.example", "http://localhost:8080", "http://192.168.1.7",
        "https://[2001:db8::1]:8443", "https://xn--zeitung-b2a.example", "http://cms:65535",
    ])
    func `an origin in the form that browsers send is accepted`(text: String) throws {
        #expect(try WebOrigin(text).description == text)
    }

    @Test(arguments: [
        ("https://cms.example/", "slash"), ("https://cms.example/board", "slash"),
        ("cms.example", "http://"), ("*", "http://"), ("null", "http://"), ("", "http://"),
        ("ftp://cms.example", "http://"), ("HTTPS://cms.example", "http://"),
        ("https://CMS.example", "lower-case"), ("https://zeitung.\u{E4}", "lower-case"),
        ("https://*.example", "lower-case"), ("https://", "lower-case"),
        ("https://:1", "lower-case"),
        ("https://user@cms.example", "lower-case"), ("https://cms.example:443", "browsers omit"),
        ("http://cms.example:80", "browsers omit"),
        ("http://cms.example:", "its port is not a number"),
        ("http://cms.example:0", "its port is not a number"),
        ("http://cms.example:65536", "its port is not a number"),
        ("http://cms.example:08080", "its port is not a number"),
        ("http://cms.example:x", "its port is not a number"),
        ("http://[::1", "bracket"), ("http://[::1]x", "its port is not a number"),
        ("https://a https://b", "slash"),
    ])
    func `an invalid origin is rejected with the cause`(text: String, cause: String) {
        let error = #expect(throws: Obstacle.self) { try WebOrigin(text) }
        #expect(error?.description.contains(cause) == true, "\(error.debugDescription)")
        #expect(error?.description.contains("https://cms.example") == true)
    }
}
