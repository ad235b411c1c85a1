import BylineClient
import Testing

@Suite struct RouteTests {
    @Test func `every read route returns the service's data`() async throws {
        try await TestServer.run { server async throws in
            let (client, newsroom) = (server.client, server.newsroom)
            #expect(try await client.status() == FakeNewsroom.status)
            #expect(try await client.presence() == newsroom.presence())
            #expect(try await client.locks() == newsroom.locks())
            #expect(try await client.lock(of: "mayor") == newsroom.lock(of: "mayor"))
            #expect(try await client.lock(of: "budget") == nil)
            #expect(try await client.members() == newsroom.members())
        }
    }

    @Test func `a claim is held, shown, and released`() async throws {
        try await TestServer.run { server async throws in
            let request = LockRequest {
                $0.desk = "politics"
                $0.title = "The budget"
                $0.note = "until noon"
            }
            let lock = FakeNewsroom.lock("budget", FakeNewsroom.ada, request: request)
            let held = try await server.client.perform(.claim, "budget", request)
            #expect(held == FakeNewsroom.held(lock))
            #expect(try await server.client.lock(of: "budget") == lock)
            let released = try await server.client.perform(.release, "budget")
            #expect(released.outcome == .released && released.lock == nil)
            #expect(try await server.client.lock(of: "budget") == nil)
        }
    }

    @Test func `a refusal is a response that names the holder`() async throws {
        try await TestServer.run { server async throws in
            let lock = FakeNewsroom.lock("mayor", FakeNewsroom.grace)
            let claimed = try await server.client.perform(.claim, "mayor")
            #expect(
                claimed
                    == LockAnswer(
                        .refused, "Grace on host-2 holds mayor", lock: lock, refusal: .heldByOther))
            let released = try await server.client.perform(.release, "mayor")
            #expect(released.refusal == .notHeld && released.lock == lock)
            let nothing = try await server.client.perform(.release, "budget")
            #expect(nothing.outcome == .free && nothing.lock == nil)
        }
    }

    @Test func `a pending claim returns status 202`() async throws {
        try await TestServer.run { server async throws in
            let answer = try await server.client.perform(
                .claim, "budget", LockRequest { $0.note = "pending" })
            #expect(answer == FakeNewsroom.pending("budget"))
            let raw = try await RawConnection.exchange(
                server.socket,
                RawConnection.request(
                    "POST /v1/locks/budget/claim", body: "{\"note\":\"pending\"}"))
            #expect(raw.hasPrefix("HTTP/1.1 202 "))
            #expect(raw.contains("\"missing\":{\"count\":1,"))
        }
    }

    @Test(arguments: [
        ("mayor", UInt64?.some(4711), CheckOutcome.current, "200"),
        ("mayor", 4710, .stale, "409"), ("mayor", nil, .stale, "409"),
        ("mayor", 4712, .unverified, "503"), ("budget", 1, .free, "409"),
    ])
    func `each outcome of a check has its HTTP status`(
        article: String, token: UInt64?, outcome: CheckOutcome, status: String
    ) async throws {
        try await TestServer.run { server async throws in
            let answer = try await server.client.check(article, LockRequest { $0.token = token })
            #expect(answer.outcome == outcome)
            let body = token.map { "{\"token\":\($0)}" } ?? ""
            let raw = try await RawConnection.exchange(
                server.socket, RawConnection.request("POST /v1/locks/\(article)/check", body: body))
            #expect(raw.hasPrefix("HTTP/1.1 \(status) "))
        }
    }

    @Test func `a take-over carries its note`() async throws {
        try await TestServer.run { server async throws in
            let answer = try await server.client.perform(
                .take, "mayor",
                LockRequest {
                    $0.note = "deadline"
                    $0.confirmed = true
                })
            #expect(answer.outcome == .held)
            #expect(answer.lock?.note == "deadline")
            #expect(answer.lock?.holder == FakeNewsroom.ada)
        }
    }

    @Test func `each outcome of wait, unwait and give has its HTTP status`() async throws {
        try await TestServer.run { server async throws in
            let grace = FakeNewsroom.lock("mayor", FakeNewsroom.grace)
            let waiting = try await server.client.perform(
                .wait, "mayor", LockRequest { $0.note = "soon" })
            #expect(waiting.outcome == .waiting && waiting.lock == grace && waiting.place == 1)
            #expect(try await server.client.perform(.unwait, "mayor").outcome == .left)
            #expect(try await server.client.perform(.unwait, "budget").outcome == .refused)
            #expect(try await server.client.perform(.wait, "budget").outcome == .held)
            let given = try await server.client.perform(
                .give, "budget", LockRequest { $0.to = "Grace" })
            #expect(given.outcome == .given && given.next == FakeNewsroom.grace)
            for (path, body, status) in [
                ("mayor/wait", "{}", "202"), ("mayor/unwait", "{}", "200"),
                ("budget/unwait", "{}", "409"), ("mayor/give", "{\"to\":\"Grace\"}", "409"),
                ("mayor/give", "{\"to\":\"Eve\"}", "404"), ("mayor/give", "{}", "400"),
            ] {
                let raw = try await RawConnection.exchange(
                    server.socket, RawConnection.request("POST /v1/locks/\(path)", body: body))
                #expect(raw.hasPrefix("HTTP/1.1 \(status) "), "\(path): \(raw)")
            }
        }
    }

    @Test func `each outcome of ask and answer has its HTTP status`() async throws {
        try await TestServer.run { server async throws in
            let grace = FakeNewsroom.lock("mayor", FakeNewsroom.grace)
            let asked = try await server.client.perform(
                .ask, "mayor", LockRequest { $0.message = "please" })
            #expect(asked.outcome == .asked && asked.lock == grace && asked.question == "q1")
            #expect(try await server.client.perform(.claim, "budget").outcome == .held)
            let later = LockRequest {
                $0.answer = .later
                $0.seconds = 60
            }
            let answered = try await server.client.perform(.answer, "budget", later)
            #expect(answered.outcome == .answered && answered.next == FakeNewsroom.grace)
            for (path, body, status) in [
                ("mayor/ask", "{}", "202"), ("budget/ask", "{}", "409"),
                ("budget/answer", "{\"answer\":\"decline\"}", "200"),
                ("mayor/answer", "{\"answer\":\"decline\"}", "409"),
                ("budget/answer", "{}", "400"),
                ("budget/answer", "{\"answer\":\"give\"}", "200"),
            ] {
                let raw = try await RawConnection.exchange(
                    server.socket, RawConnection.request("POST /v1/locks/\(path)", body: body))
                #expect(raw.hasPrefix("HTTP/1.1 \(status) "), "\(path): \(raw)")
            }
        }
    }

    @Test func `an invite is created with the requested lifetime, listed and revoked`() async throws
    {
        try await TestServer.run { server async throws in
            let invitation = try await server.client.invite(InviteRequest(expiresSeconds: 60))
            #expect(invitation == Invitation(code: "code-60", expires: FakeNewsroom.noon))
            let open = try await server.client.invites()
            #expect(open == [FakeNewsroom.openInvite])
            #expect(try await server.client.withdraw(invite: open[0].invite).isEmpty)
        }
    }

    @Test func `a service error reaches the client with its status and message`()
        async throws
    {
        try await TestServer.run { server async throws in
            let expected = ClientError.api(
                status: 500, APIError(.internal, "the disk is full; make room"))
            await #expect(throws: expected) {
                try await server.client.perform(.claim, "budget", LockRequest { $0.note = "fail" })
            }
        }
    }

    @Test(arguments: [
        "a/b", "a%2Fb", "100%", "two words", "Ünïcödé 記事 🗞️", "...", ".a", "a?b#c", "+", "claim",
        "a\\b\"c'", String(repeating: "é", count: 128), "/", "//",
    ])
    func `any article id survives a round trip`(article: String) async throws {
        try await TestServer.run { server async throws in
            let answer = try await server.client.perform(.claim, article)
            #expect(answer.lock?.article == article)
            #expect(try await server.client.lock(of: article) == answer.lock)
            #expect(try await server.newsroom.lock(of: article) == answer.lock)
        }
    }

    @Test func `an article id is normalized to NFC`() async throws {
        try await TestServer.run { server async throws in
            let answer = try await server.client.perform(.claim, "e\u{301}te\u{301}")
            let article = try #require(answer.lock?.article)
            #expect(Array(article.unicodeScalars) == Array("\u{E9}t\u{E9}".unicodeScalars))
        }
    }
}
