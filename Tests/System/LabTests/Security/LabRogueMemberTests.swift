import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Honest members stay consistent, whatever one member signs or omits.
    @Suite struct RogueMember {
        @Test("false reports about another member's instance do not make peers ignore it")
        func relay() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try rogue.attack("deafen", lab[1].memberID(), lab[2].address)
                try await lab[1].stop()
                try await lab[1].start()
                try await lab.meet()
                try await lab.expectSound()
            }
        }

        @Test("tokens keep increasing after a member sends the highest possible stamp")
        func clock() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try rogue.attack("drive_clock", lab[1].address, lab[2].address)
                try await lab.expectSound()
            }
        }

        @Test("a member that equivocates is reported, and its colleagues still converge")
        func fork() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                let watch = try await lab[1].watch()
                try rogue.attack("fork", lab[1].address, lab[2].address)
                for article in ["budget", "derby"] {
                    let lock = try await lab.agreeOnLock(of: article, within: .seconds(5))
                    #expect(lock.holder.editor == "Mallory")
                }
                for host in lab.hosts {
                    try await eventually("\(host) names Mallory", within: .seconds(10)) {
                        try host.byline("status").output.contains("signed two different entries")
                    }
                }
                try await eventually("the watcher is told") {
                    try watch.events().contains { $0.event == "forked" }
                }
                #expect(try watch.events().count { $0.event == "forked" } == 1)
                try await lab.agree(within: .seconds(5))
                try await lab.expectSound()
            }
        }

        @Test("a member that fills its quotas does not exhaust others' memory, disk or time")
        func growth() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                let before = try lab[1].footprint()
                try rogue.attack("say_facts", "2", lab[1].address)
                try rogue.attack("shower", "3", lab[1].memberID(), lab[1].address)
                let gifts = try lab[1].locks().filter { $0.holder.isSelf }
                #expect(gifts.count <= 16, "\(gifts.count) gifts are in Ada's hands")
                try rogue.attack("invent_articles", "4", lab[1].address)
                let after = try lab[1].footprint()
                #expect(
                    after.memory < before.memory + 300, "MiB, with a namespace of 8,192 entries")
                #expect(after.disk < before.disk + 100, "MiB")
                try await lab.expectSound()
                try lab[1].succeed("remove", "Mallory", "--yes")
                try await eventually("nothing of it is left", within: .seconds(5)) {
                    try lab.hosts.allSatisfy { host in
                        let holders = try host.locks().map(\.holder.editor)
                        return try host.status().members == 2 && !holders.contains("Mallory")
                    }
                }
            }
        }
    }
}

extension Host {
    /// Returns the daemon's resident memory and the size of its home, in MiB.
    fileprivate func footprint() throws -> (memory: Int, disk: Int) {
        let pid = try #require(pid)
        let status = try String(contentsOfFile: "/proc/\(pid)/status", encoding: .utf8)
        let resident = status.split(separator: "\n").first { $0.hasPrefix("VmRSS") }
        let kibibytes = resident?.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
        let files = try FileManager.default.contentsOfDirectory(atPath: home.path)
        let bytes = files.compactMap { file in
            let path = home.appendingPathComponent(file).path
            return (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? Int
        }
        return (kibibytes / 1_024, bytes.reduce(0, +) / 1_048_576)
    }
}
