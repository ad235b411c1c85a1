import APITestSupport
import Foundation
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import LocalAPI

/// Tests the lookup of the user at the other end of a loopback connection.
@Suite struct LoopbackPeerTests {
    /// Runs `body` with the addresses of a connected client and server.
    private func withConnection(
        to host: String = "127.0.0.1",
        _ body: (_ client: SocketAddress, _ server: SocketAddress, any Channel) async throws -> Void
    ) async throws {
        let loopback = host == "::1" ? host : "127.0.0.1"
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .bind(host: loopback, port: 0).get()
        let address = try #require(server.localAddress)
        let client = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .connect(to: SocketAddress(ipAddress: host, port: try #require(address.port))).get()
        let port = try #require(client.localAddress?.port)
        try await body(SocketAddress(ipAddress: loopback, port: port), address, client)
        try? await client.close()
        try await server.close()
    }

    @Test(.needsIPv6Loopback, arguments: ["127.0.0.1", "::ffff:127.0.0.1", "::1"])
    func `an open connection resolves to its user, over IPv4 and IPv6`(host: String)
        async throws
    {
        try await withConnection(to: host) { client, server, _ in
            #expect(LoopbackPeer.user(at: client, connectedTo: server) == geteuid())
        }
    }

    @Test(.needsIPv6Loopback, arguments: ["127.0.0.1", "::1"])
    func `a closed or unknown connection resolves to no user`(host: String) async throws {
        try await withConnection(to: host) { client, server, channel in
            #expect(LoopbackPeer.user(at: server, connectedTo: server) == nil)
            let ipv6 = try SocketAddress(ipAddress: "::1", port: 1)
            #expect(LoopbackPeer.user(at: ipv6, connectedTo: server) == nil)
            #expect(LoopbackPeer.user(at: nil, connectedTo: server) == nil)
            try await channel.close()
            #expect(LoopbackPeer.user(at: client, connectedTo: server) == nil)
        }
    }

    @Test(
        .needsIPv6Loopback,
        .needsOtherUser,
        arguments: ["127.0.0.1", "::1"])
    func `another user's connections are closed immediately, and use no connection slots`(
        host: String
    )
        async throws
    {
        try await TestServer.runBoard { server, browser in
            let crowd = """
                import encodings.idna, os, socket
                os.setgid(4711); os.setuid(4711)
                crowd = [socket.create_connection(("\(host)", \(browser.port)))
                         for _ in range(\(Limits.connections + 50))]
                for one in crowd:
                    one.settimeout(10)
                    try: assert one.recv(1) == b""
                    except ConnectionResetError: pass
                """
            let outcome = try await Command(["python3", "-c", crowd]).result()
            #expect(outcome.status == 0, "\(outcome)")
            #expect(try await browser.ask("GET /").status == 200)
        }
    }

    @Test func `only this user and root are admitted`() {
        #expect(PeerCheck.admits(geteuid()) && PeerCheck.admits(0))
        #expect(!PeerCheck.admits(geteuid() + 1))
    }
}
