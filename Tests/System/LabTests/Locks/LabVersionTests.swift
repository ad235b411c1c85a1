import TestSupport
import Testing

extension LabSuite {
    @Suite struct Versions {
        @Test("status and members show which version each peer runs")
        func peerVersions() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let version = try lab[2].succeed("--version").lastWord
                #expect(try lab[1].succeed("status").output.contains("\(version): Grace on host-2"))
                let rows = try lab[1].succeed("members").output.split(separator: "\n").dropFirst()
                #expect(rows.count == 2 && rows.allSatisfy { $0.hasSuffix(version) })
                try await lab[2].stop()
                try await lab[1].stop()
                try await lab[1].start()
                let afterRestart = try lab[1].succeed("status").output
                #expect(afterRestart.contains("\(version): Grace on host-2"))
            }
        }
    }
}
