import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Whatever one member signs or leaves out, the others stay right among themselves.
    @Suite struct RogueMember {
        @Test("what a member says of another's run makes nobody deaf to that run")
        func relay() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try rogue.attack("deafen", lab[1].memberID(), lab[2].address)
                try await lab[1].stop()
                try await lab[1].start()
                try await lab.meet()
                try await lab.expectSound()
            }
        }

        @Test("a member that names the highest stamp there is stops no token from rising")
        func clock() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try rogue.attack("drive_clock", lab[1].address, lab[2].address)
                try await lab.expectSound()
            }
        }

        @Test("a member that tells two colleagues two things is named, and both hold the same")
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
                #expect(try watch.events().count { $0.event == "forked" } == 1)
                try await lab.agree(within: .seconds(5))
                try await lab.expectSound()
            }
        }

        @Test("a member that fills all it can takes neither room nor time from the others")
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
    /// What its daemon takes of the machine, in MiB: resident memory, and files of its home.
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
