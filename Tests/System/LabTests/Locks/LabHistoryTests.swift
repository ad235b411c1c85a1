import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct HistoryOfLocks {
        @Test("an unusable journal is reported, and does not affect locks")
        func unusable() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let file = lab[1].home.appendingPathComponent("journal.sqlite")
                for suffix in ["", "-wal", "-shm"] {
                    try? FileManager.default.removeItem(atPath: file.path + suffix)
                }
                try Data(repeating: 7, count: 9_000).write(to: file)
                try await lab[1].start()
                #expect(try lab[1].claim("story").outcome == "held")
                let asked = try lab[1].byline("history")
                #expect(asked.status == 1 && asked.errors.contains("keeps no history"))
                #expect(try lab[1].succeed("status").output.contains("journal.sqlite"))
                #expect(try await lab[1].startInVain("--history-days", "0").status == 64)
            }
        }
    }
}
