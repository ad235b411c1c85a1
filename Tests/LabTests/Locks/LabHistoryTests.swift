import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct HistoryOfLocks {
        @Test("--desk limits lists and events to that desk, but includes every lost lock")
        func desks() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let all = try await lab[1].watch()
                let sports = try await lab[1].watch("--desk", "sports")
                #expect(try lab[2].claim("match", "--desk", "sports").outcome == "held")
                #expect(try lab[1].claim("vote", "--desk", "politics").outcome == "held")
                try await lab[2].hears("vote", of: "Ada")
                #expect(try lab[2].take("vote").outcome == "held")
                #expect(try lab[2].release("match").outcome == "released")
                try await eventually("both watchers heard the end", within: .seconds(5)) {
                    try [all, sports].allSatisfy {
                        try $0.events("released", "match").count == 1
                            && $0.events("lost", "vote").count == 1
                    }
                }
                #expect(try all.events("claimed", "vote").count == 1)
                #expect(try sports.events("claimed", "vote").isEmpty)
                #expect(try sports.events("claimed", "match").count == 1)
                let locks = try lab[1].succeed("locks", "--desk", "politics", "--json").output
                #expect(locks.contains("vote") && !locks.contains("match"))
                let who = try lab[1].succeed("who", "--desk", "politics").output
                #expect(who.contains("Grace") && !who.contains("Ada"))
                let since = try #require(try lab[1].history("vote").tenures.first).since
                #expect(try lab[1].succeed("history", "--at", since).output.contains("vote"))
                #expect(try lab[1].succeed("history", "--since", "1y").output.contains("vote"))
                #expect(try !lab[1].succeed("history", "--until", "1h").output.contains("vote"))
            }
        }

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
