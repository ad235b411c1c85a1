import APITestSupport
import BylineClient
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import LocalAPI

/// The board holds its port on both loopback addresses.
@Suite(.needsIPv6Loopback) struct BoardPortTests {
    private func listen(on host: String, port: Int = 0) async throws -> any Channel {
        try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .bind(to: SocketAddress(ipAddress: host, port: port)).get()
    }

    @Test(arguments: ["127.0.0.1", "::1"])
    func `the board answers on each address, and no other program can listen there`(host: String)
        async throws
    {
        try await TestServer.runBoard { _, browser in
            let address = try SocketAddress(ipAddress: host, port: browser.port)
            let page = try await RawConnection.exchange(address, browser.request("GET /"))
            #expect(Browser.Answer(text: page).status == 200)
            await #expect(throws: IOError.self) { try await listen(on: host, port: browser.port) }
        }
    }

    @Test(arguments: [("127.0.0.1", "127.0.0.1", "::1"), ("::1", "[::1]", "127.0.0.1")])
    func `a chosen port that is taken on one address gives a warning, and the socket still works`(
        host: String, printed: String, otherHost: String
    ) async throws {
        // A port that the kernel picks for one address may be in use on the other.
        let both = try await LoopbackSockets.bind(
            ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup), to: 0)
        let port = both.port
        for channel in both.channels { try await channel.close() }
        let taken = try await listen(on: host, port: port)
        let board = Board(ports: [UInt16(port)])
        try await TestServer.run(board: board) { server async throws in
            #expect(try await server.client.status() == Sample.status)
            #expect(board.status.url == nil)
            let message = try #require(board.warnings.first)
            #expect(message.contains("\(printed):\(port)") && message.contains("--board-port"))
            await #expect(throws: ClientError.self) { try await server.client.boardLink() }
            // Throws if the board kept the other address.
            try await listen(on: otherHost, port: port).close()
        }
        try await taken.close()
    }

    @Test func `at the limit, connections that close on one address make room on the other`()
        async throws
    {
        try await TestServer.runBoard { _, browser in
            let client = """
                from http.client import HTTPConnection
                def request(host):
                    connection = HTTPConnection(host, \(browser.port), timeout=10)
                    connection.request("GET", "/", headers={"Host": "localhost:\(browser.port)"})
                    return connection
                def answered(connection):
                    response = connection.getresponse()
                    assert response.status == 200 and response.read()
                    return connection
                crowd = [answered(request("127.0.0.1")) for _ in range(\(Limits.connections - 1))]
                last = answered(request("::1"))
                waiting = request("::1")
                for connection in crowd: connection.close()
                answered(waiting)
                """
            let outcome = try await Command(["python3", "-c", client]).result()
            #expect(outcome.status == 0, "\(outcome)")
        }
    }
}
