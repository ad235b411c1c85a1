import APITestSupport
import BylineClient
import TestSupport
import Testing

/// Sends invalid raw requests, and checks the status and error code of each response.
@Suite(.long, .timeLimit(.minutes(3))) struct BadRequestRouteTests {
    private let ada: TestDaemon

    init() async throws { ada = try await TestOffice("Ada").ada }

    private func check(
        _ request: String, status: Int, code: String, mentions: String = ""
    ) async throws {
        let answer = try await RawConnection.exchange(ada.home.socket, request)
        #expect(answer.hasPrefix("HTTP/1.1 \(status) "), "\(answer)")
        #expect(answer.contains("\"error\":\"\(code)\""), "\(answer)")
        #expect(answer.contains("\"detail\":\""), "\(answer)")
        if !mentions.isEmpty { #expect(answer.contains(mentions), "\(answer)") }
        #expect(try await ada.client.locks().isEmpty)
    }

    @Test(arguments: ["Origin: http://localhost", "Referer: http://evil.example/", "origin:"])
    func `a web page's request is refused`(header: String) async throws {
        for line in ["GET /v1/status", "POST /v1/locks/a/claim", "GET /nowhere"] {
            try await check(
                RawConnection.request(line, headers: [header]), status: 403, code: "forbidden")
        }
    }

    @Test(arguments: ["/", "/v1", "/v2/status", "//"])
    func `an unknown route is answered with the list of routes`(path: String) async throws {
        try await check(
            RawConnection.request("GET \(path)"), status: 404, code: "noRoute",
            mentions: "GET /v1/locks/{article}")
    }

    @Test(arguments: [
        "a/steal", "sports/final.md/claim", "a/" + String(repeating: "b", count: 400),
    ])
    func `an id with an unencoded slash gets a short answer with the cause`(path: String)
        async throws
    {
        let answer = try await ada.http("POST /v1/locks/\(path)")
        #expect(answer.hasPrefix("HTTP/1.1 404 "))
        let detail = try #require(answer.firstMatch(of: /"detail":"((?:[^"\\]|\\.)*)"/)?.1)
        #expect(detail.contains("as %2F") && detail.count < 300, "\(detail)")
    }

    @Test(arguments: [
        (#"{"revision": 41}"#, "must be a string"), (#"{"token": "7"}"#, "must be a number"),
        (#"{"claim": 1}"#, "must be a string"), ("[]", "not a JSON object"),
        (#"{"revision": "41""#, "is wrong"),
    ])
    func `a check with a wrong field is told its type, and not to omit it`(
        body: String, cause: String
    ) async throws {
        let answer = try await ada.http("POST /v1/locks/a/check", body: body)
        #expect(answer.hasPrefix("HTTP/1.1 400 ") && answer.contains(cause), "\(answer)")
        #expect(!answer.contains("{}"))
    }

    @Test(arguments: [
        ("POST /v1/status", "GET, HEAD"), ("DELETE /v1/locks/a", "GET, HEAD"),
        ("GET /v1/locks/a/claim", "POST"), ("PUT /v1/locks/a/take", "POST"),
    ])
    func `a wrong method is answered with the allowed methods`(line: String, right: String)
        async throws
    {
        try await check(
            RawConnection.request(line), status: 405, code: "wrongMethod",
            mentions: "use \(right.replacing(", ", with: " or "))")
        let answer = try await ada.http(line)
        #expect(answer.contains("Allow: \(right)\r\n"))
    }

    @Test func `an error response to HEAD has no body`() async throws {
        let answer = try await ada.http("HEAD /v1/locks/a/claim")
        #expect(answer.hasPrefix("HTTP/1.1 405 ") && answer.hasSuffix("\r\n\r\n"))
    }

    @Test(arguments: [
        "", "%", "%2", "%zz", "%FF", "%C3", "%ED%A0%80", "%C0%AF", "a%0Ab", "%00", "%7F", "%C2%85",
        ".", "%2E%2E", "a%20", "%E2%80%8Ba",
        String(repeating: "a", count: 257), String(repeating: "%C3%A9", count: 129),
    ])
    func `a bad article id is refused on every route`(segment: String) async throws {
        for line in [
            "GET /v1/locks/\(segment)", "POST /v1/locks/\(segment)/claim",
            "POST /v1/locks/\(segment)/release", "POST /v1/locks/\(segment)/take",
        ] {
            try await check(
                RawConnection.request(line), status: 400, code: "badArticle")
        }
    }

    @Test func `a free article returns 404 and says how to claim it`() async throws {
        try await check(
            RawConnection.request("GET /v1/locks/a%2Fb"), status: 404, code: "free",
            mentions: "POST /v1/locks/a%2Fb/claim")
    }

    @Test(arguments: [
        "{", "nonsense", "[]", "7", "{\"note\":7}", "{\"offline\":\"yes\"}", "{\"note\":1e999}",
        "\u{FF}",
    ])
    func `an invalid body is rejected`(body: String) async throws {
        try await check(
            RawConnection.request("POST /v1/locks/a/claim", body: body), status: 400,
            code: "badRequest")
    }

    @Test func `the error names a field of the wrong type`() async throws {
        let request = RawConnection.request(
            "POST /v1/invites", body: #"{"expiresSeconds":"soon"}"#)
        try await check(
            request, status: 400, code: "badRequest", mentions: #"field \"expiresSeconds\""#)
    }

    @Test(arguments: ["{}", #"{"type":null}"#])
    func `the error names a missing field`(body: String) async throws {
        try await check(
            RawConnection.request("POST /v1/actions", body: body), status: 400, code: "badRequest",
            mentions: #"field \"type\" is missing"#)
    }

    @Test func `fields that a newer client sends are skipped`() async throws {
        let request = RawConnection.request(
            "POST /v1/locks/a/claim", body: #"{"colour":"red","note":"mine"}"#)
        let answer = try await RawConnection.exchange(ada.home.socket, request)
        #expect(answer.hasPrefix("HTTP/1.1 200 "))
        #expect(answer.contains(#""note":"mine""#))
    }

    @Test func `a body at the size limit is accepted, and one more byte is rejected`() async throws
    {
        let frame = #"{"rest":""}"#.utf8.count
        let full = #"{"rest":""# + String(repeating: "x", count: 64 * 1024 - frame) + #""}"#
        let good = RawConnection.request("POST /v1/locks/a/claim", body: full)
        let answer = try await RawConnection.exchange(ada.home.socket, good)
        #expect(answer.hasPrefix("HTTP/1.1 200 "), "\(answer.prefix(200))")
        try await ada.release("a")
        try await check(
            RawConnection.request("POST /v1/locks/a/claim", body: full + " "), status: 413,
            code: "tooLarge")
    }

    @Test(arguments: ["xchunked", "chunkedx", "identity"])
    func `an unknown transfer encoding is a client error`(encoding: String) async throws {
        let request = RawConnection.request(
            "POST /v1/locks/a/claim", headers: ["Transfer-Encoding: \(encoding)"])
        try await check(
            request + "2\r\n{}\r\n0\r\n\r\n", status: 400, code: "badRequest",
            mentions: "Content-Length")
    }

    @Test func `bytes that are not HTTP close only that connection`() async throws {
        let answer = try await RawConnection.exchange(
            ada.home.socket, "\u{0}\u{1}nonsense\r\n\r\n")
        #expect(answer.isEmpty || answer.hasPrefix("HTTP/1.1 400 "))
        #expect(try await ada.client.status().identity.editor == "Ada")
    }
}
