import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Secrecy {
        /// Texts that only members may read. Each is long enough not to occur in random bytes.
        private static let secrets = [
            "The Daily Example", "Lovelace", "Hopper", "host-1", "host-2", "front-page",
            "Budget passes", "politics", "half done", "are you there", "deadline",
        ]

        @Test("a packet capture reveals no name of a person, host or article")
        func capture() async throws {
            try await Lab.with(hosts: 2) { lab in
                let recording = try await Recording(on: lab[1])
                try await lab.found(["Ada Lovelace", "Grace Hopper"])
                for host in lab.hosts { try await host.start() }
                try await lab.meet()
                try lab[1].succeed(
                    "claim", "front-page", "--title", "Budget passes", "--desk", "politics",
                    "--note", "half done")
                _ = try await lab.agreeOnLock(of: "front-page", within: .promptly)
                try lab[2].succeed("ask", "front-page", "are you there")
                try await eventually("Ada is asked", within: .seconds(5)) {
                    try lab[1].lock("front-page")?.line.map(\.asks) == [true]
                }
                try lab[2].succeed("take", "front-page", "--yes", "--reason", "deadline")
                try await eventually("Ada's machine knows", within: .promptly) {
                    try lab[1].lock("front-page")?.holder.isSelf == false
                }
                for host in lab.hosts { try await host.stop() }

                let frames = try recording.end()
                // Sent in plain text: the mDNS service type, and the protocol name in TLS
                // handshakes.
                for known in ["_byline", "byline/1"] {
                    #expect(frames.range(of: Data(known.utf8)) != nil, "\(known) is not on record")
                }
                for secret in Self.secrets {
                    #expect(frames.range(of: Data(secret.utf8)) == nil, "\(secret) can be read")
                }
            }
        }
    }
}
