import Crypto
import NIOCore
import NIOSSL
import Newsroom
import TestSupport
import Testing

@testable import Transport

/// Tests peers that impersonate, send garbage or stall. Each causes only a counted drop.
struct HostileTests {
    @Test func `a client that presents a key it does not own gets no link`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let impostor = Credentials(shown: Curve25519.Signing.PrivateKey())
            try await expectRefused(by: ada, impostor)
        }
    }

    @Test func `a server that presents a key it does not own gets no link`() async throws {
        let impostor = Credentials(shown: Curve25519.Signing.PrivateKey())
        let server = try await StrangerServer(tls: try impostor.server())
        let ada = try Node()
        try await Node.running(ada) {
            let endpoint = server.endpoint
            try await ada.call { $0.dial(endpoint) }
            try await eventually("the failure", within: .generous) { ada.dialFailures.count == 1 }
            #expect(ada.linksUp.isEmpty)
        }
        try await server.close()
    }

    @Test(.timed)
    func `the test peers get a link when their credentials are valid`() async throws {
        let server = try await StrangerServer(tls: try Credentials().server())
        let ada = try Node()
        try await Node.running(ada) {
            _ = try await Stranger.connect(to: ada.endpoint, tls: try Credentials().client())
            try await eventually("the inbound link") { ada.linksUp.count == 1 }
            _ = try await ada.link(to: server.endpoint)
            #expect(ada.drops.isEmpty)
        }
        try await server.close()
    }

    @Test func `no certificate, TLS 1.2, and another protocol are refused`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            try await expectRefused(by: ada, Credentials(showsCertificate: false))
            try await expectRefused(by: ada, Credentials(version: .tlsv12))
            try await expectRefused(by: ada, Credentials(protocols: ["h2"]))
            try await expectRefused(by: ada, Credentials(protocols: []))
        }
    }

    @Test(
        .timed,
        arguments: [
            "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n", "\u{16}\u{3}\u{1}\u{0}\u{5}hello", "\u{0}",
        ])
    func `a client that does not speak TLS is disconnected`(nonsense: String) async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(to: ada.endpoint)
            stranger.write(Array(nonsense.utf8))
            try await eventually("the end") { !stranger.isOpen }
            try await eventually("the drop") { ada.drops == [.handshakeFailed] }
        }
    }

    @Test(.timed)
    func `random garbage causes no crash, and the port keeps working`() async throws {
        let seed = UInt64.random(in: 0 ... .max)
        print("seed \(seed)")
        var random = SplitMix64(seed: seed)
        let ada = try Node()
        let ben = try Node()
        try await Node.running(ada, ben) {
            for round in 1...40 {
                let stranger = try await Stranger.connect(to: ada.endpoint)
                var garbage = (0..<Int.random(in: 1...4_000, using: &random)).map { _ in
                    UInt8.random(in: 0...255, using: &random)
                }
                // Half of the rounds start like a TLS record, to pass the first check.
                if round.isMultiple(of: 2) { garbage = [0x16, 0x03, 0x01, 0x00, 0xff] + garbage }
                stranger.write(garbage)
                stranger.close()
                try await eventually("drop \(round)") { ada.drops.count == round }
            }
            _ = try await ben.link(to: ada.endpoint)
        }
    }

    @Test(.timed)
    func `a frame announced above the size limit closes the link`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            stranger.write([0, 0, 0, 2, 5, 6])
            stranger.write([0, 4, 0, 1])
            try await eventually("the end") { ada.linksDown.count == 1 && !stranger.isOpen }
            #expect(ada.frames == [[5, 6]])
            #expect(ada.drops == [.oversizedFrame])
        }
    }

    @Test(.timed)
    func `an empty frame closes the link after earlier frames are delivered`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            stranger.write([0, 0, 0, 1, 5, 0, 0, 0, 0, 0, 0, 0, 1, 6])
            try await eventually("the end") { ada.linksDown.count == 1 && !stranger.isOpen }
            #expect(ada.frames == [[5]])
            #expect(ada.drops == [.emptyFrame])
        }
    }

    @Test(.timed)
    func `frames that arrive byte by byte are reassembled`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            for byte: UInt8 in [0, 0, 0, 3, 7, 8, 9, 0, 0, 0, 1, 6] { stranger.write([byte]) }
            try await eventually("the frames") { ada.frames == [[7, 8, 9], [6]] }
        }
    }

    @Test(.timed)
    func `a frame truncated by the end of the link is not delivered`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            stranger.write([0, 0, 0, 2, 5])
            try await eventually("the link") { ada.linksUp.count == 1 }
            stranger.close()
            try await eventually("the end") { ada.linksDown.count == 1 }
            #expect(ada.frames.isEmpty)
        }
    }

    @Test(.timed)
    func `a link to a stalled reader is closed when too much data is queued`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let stranger = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            try await eventually("the link") { ada.linksUp.count == 1 && stranger.handshakeDone }
            let link = try #require(ada.linksUp.first)
            try await stranger.channel?.setOption(.autoRead, value: false).get()
            let frame = [UInt8](repeating: 1, count: NewsroomLimits.frameBytes)
            // Data in the kernel's buffers does not count, so the number of frames is not known.
            try await eventually("the drop") {
                for _ in 1...8 { try await ada.call { $0.send(frame, to: link) } }
                return ada.drops.contains(.slowReader)
            }
            try await eventually("the end") { ada.linksDown == [link] }
            stranger.close()
        }
    }

    @Test(.timed)
    func `handshakes are limited in number and duration`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            var silent: [Stranger] = []
            for _ in 0..<TransportLimits.inboundHandshakes {
                silent.append(try await Stranger.connect(to: ada.endpoint))
            }
            let onceMore = try await Stranger.connect(to: ada.endpoint)
            try await eventually("the refusal") { !onceMore.isOpen }
            try await eventually("the drop") { !ada.drops.isEmpty }
            #expect(ada.drops == [.tooManyHandshakes])
            try await eventually("the deadline") { silent.allSatisfy { !$0.isOpen } }
            try await eventually("the drops") {
                ada.drops.count(where: { $0 == .handshakeFailed }) == silent.count
            }
        }
    }

    private func expectRefused(by node: Node, _ credentials: Credentials) async throws {
        let before = node.drops.count
        let stranger = try await Stranger.connect(
            to: node.endpoint, tls: try credentials.client())
        try await eventually("the drop", within: .generous) { node.drops.count > before }
        try await eventually("the end", within: .generous) { !stranger.isOpen }
        #expect(node.drops.last == .handshakeFailed)
        #expect(node.linksUp.isEmpty)
    }
}
