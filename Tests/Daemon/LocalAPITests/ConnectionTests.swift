import APITestSupport
import BylineClient
import Foundation
import NIOCore
import TestSupport
import Testing

@testable import LocalAPI

/// Tests HTTP/1.1 connection handling.
@Suite(.timeLimit(.minutes(1))) struct ConnectionTests {
    private static func kept(_ line: String, body: String = "") -> String {
        RawConnection.request(line, body: body).replacing("Connection: close\r\n", with: "")
    }

    private static func statuses(_ answers: String) -> [Substring] {
        answers.components(separatedBy: "HTTP/1.1 ").dropFirst().map { $0.prefix(3) }
    }

    /// Runs a Python client, in which `connect()` returns a socket, and returns its output.
    private static func said(by client: String, to server: TestServer) async throws -> String {
        let script = """
            import socket
            def connect():
                one = socket.socket(socket.AF_UNIX); one.connect("\(server.socket)"); return one
            status = b"GET /v1/status HTTP/1.1\\r\\n\\r\\n"
            \(client)
            """
        return try await Command(["python3", "-c", script]).result().output
    }

    @Test func `pipelined requests are answered in order`() async throws {
        let round = Self.kept("GET /v1/status") + Self.kept("GET /nowhere")
        let requests = String(repeating: round, count: 100) + RawConnection.request("PUT /v1/locks")
        try await TestServer.run { server async throws in
            let answers = try await RawConnection.exchange(server.socket, requests)
            #expect(Self.statuses(answers) == (0..<100).flatMap { _ in ["200", "404"] } + ["405"])
        }
    }

    @Test func `the rest of an oversized body is not parsed as requests`() async throws {
        let body = String(repeating: Self.kept("GET /nowhere"), count: 3_000)
        let requests =
            Self.kept("POST /v1/locks/a/claim", body: body)
            + RawConnection.request("GET /v1/status")
        try await TestServer.run { server async throws in
            let answers = try await RawConnection.exchange(server.socket, requests)
            #expect(Self.statuses(answers) == ["413", "200"])
        }
    }

    @Test func `HEAD returns the headers of GET, and the connection stays open`() async throws {
        let requests = Self.kept("HEAD /v1/status") + RawConnection.request("GET /v1/status")
        try await TestServer.run { server async throws in
            let parts = try await RawConnection.exchange(server.socket, requests)
                .components(separatedBy: "\r\n\r\n")
            try #require(parts.count == 3)
            #expect(parts[0] == parts[1].replacing("Connection: close\r\n", with: ""))
            #expect(parts[0].hasSuffix("Content-Length: \(parts[2].utf8.count)"))
        }
    }

    @Test func `HEAD of a stream ends after the headers, and frees its stream slot`() async throws {
        var pace = StreamLimits()
        pace.streams = 1
        try await TestServer.run(pace: pace) { server async throws in
            for _ in 1...2 {
                let answer = try await RawConnection.exchange(
                    server.socket, Self.kept("HEAD /v1/events"))
                #expect(answer.hasPrefix("HTTP/1.1 200") && answer.contains("text/event-stream"))
                #expect(answer.components(separatedBy: "\r\n\r\n").dropFirst() == [""])
            }
        }
    }

    @Test(arguments: [0, 2])
    func `a client that expects 100 Continue gets it after earlier responses`(ahead: Int)
        async throws
    {
        let head = RawConnection.request(
            "POST /v1/locks/a/claim", headers: ["Expect: 100-Continue", "Content-Length: 2"])
        let earlier = String(repeating: Self.kept("GET /nowhere"), count: ahead)
        try await TestServer.run { server async throws in
            let answers = try await RawConnection.open(server.socket) { inbound, outbound in
                try await outbound.write(ByteBuffer(string: earlier + head))
                var answers = ""
                while let chunk = try await inbound.next() {
                    answers += String(buffer: chunk)
                    guard answers.hasSuffix("HTTP/1.1 100 Continue\r\n\r\n") else { continue }
                    try await outbound.write(ByteBuffer(string: "{}"))
                }
                return answers
            }
            #expect(
                Self.statuses(answers) == Array(repeating: "404", count: ahead) + ["100", "200"])
        }
    }

    @Test func `a body that is announced as too large is refused before it is sent`() async throws {
        let request =
            "POST /v1/locks/a/claim HTTP/1.1\r\n"
            + "Expect: 100-continue\r\nContent-Length: 2000000\r\n\r\n"
        try await TestServer.run { server async throws in
            let answer = try await RawConnection.exchange(server.socket, request)
            #expect(Self.statuses(answer) == ["413"] && answer.contains("Connection: close"))
        }
    }

    @Test(arguments: [("GET /v1/status", ""), ("POST /v1/locks/a/claim", "{}")])
    func `an upgrade is declined, and the connection closed`(line: String, body: String)
        async throws
    {
        let request = RawConnection.request(line, headers: ["Upgrade: h2c"], body: body)
            .replacing("Connection: close", with: "Connection: Upgrade, HTTP2-Settings")
        var pace = StreamLimits()
        pace.idle = .hours(1)
        try await TestServer.run(pace: pace) { server async throws in
            let answer = try await RawConnection.exchange(server.socket, request)
            #expect(Self.statuses(answer) == ["200"] && answer.contains("Connection: close"))
        }
    }

    @Test func `a client that has half-closed its connection gets its responses`() async throws {
        let client = """
            one = connect(); one.sendall(status * 2); one.shutdown(socket.SHUT_WR)
            print(one.makefile().read())
            """
        try await TestServer.run { server async throws in
            #expect(Self.statuses(try await Self.said(by: client, to: server)) == ["200", "200"])
        }
    }

    @Test func `a connection over the limit is served once another closes`() async throws {
        let client = """
            held = [connect() for _ in range(\(Limits.connections))]
            last = connect(); last.sendall(status)
            for one in held[-3:]: one.sendall(status); one.recv(9999)
            try: print(last.recv(9999, socket.MSG_DONTWAIT))
            except BlockingIOError: held[0].close(); print("later", last.recv(12).decode())
            """
        try await TestServer.run { server async throws in
            #expect(try await Self.said(by: client, to: server).hasPrefix("later HTTP/1.1 200"))
        }
    }

    @Test func `a connection over the limit is refused with the limit if none closes`()
        async throws
    {
        let client = """
            held = [connect() for _ in range(\(Limits.connections))]
            last = connect(); last.sendall(status)
            print(last.makefile().read())
            """
        try await TestServer.run { server async throws in
            let answer = try await Self.said(by: client, to: server)
            let body = try #require(answer.split(whereSeparator: \.isNewline).last)
            let error = try JSONDecoder().decode(APIError.self, from: Data(body.utf8))
            #expect(Self.statuses(answer) == ["503"] && error.error == .limit)
            #expect(error.message.contains("\(Limits.connections)"))
        }
    }

    @Test(arguments: ["", "GET /v1/sta", "POST /v1/invites HTTP/1.1\r\nContent-Length: 9\r\n\r\n{"])
    func `an idle client is disconnected`(request: String) async throws {
        var pace = StreamLimits()
        pace.idle = .milliseconds(20)
        try await TestServer.run(pace: pace) { server async throws in
            #expect(try await RawConnection.exchange(server.socket, request) == "")
        }
    }

    @Test func `a daemon that stops does not wait for an idle connection`() async throws {
        var pace = StreamLimits()
        pace.idle = .hours(1)
        try await TestServer.run(pace: pace) { server async throws in
            try await RawConnection.open(server.socket) { inbound, outbound in
                try await outbound.write(ByteBuffer(string: Self.kept("GET /v1/status")))
                _ = try await inbound.next()
                await server.stop()
                while try await inbound.next() != nil {}
            }
        }
    }

    @Test func `a service error reaches the client with its status and message`()
        async throws
    {
        let error = APIError(.internal, "the disk is full; make room")
        let route = Route(.claim) { _, _ -> LockAnswer in throw error }
        await #expect(throws: ClientError.api(status: 500, error)) {
            try await TestServer.run(routes: [route]) { try await $0.client.perform(.claim, "a") }
        }
    }
}
