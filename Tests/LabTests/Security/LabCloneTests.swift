import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Clones {
        @Test("a copied home does not affect colleagues, and every machine shows a warning")
        func copiedHome() async throws {
            try await Lab.with(hosts: 4) { lab in
                let people = Array(lab.hosts.prefix(3))
                try await lab.found(["Ada", "Grace", "Linus"])
                // An old copy of the disk, which has none of the later changes.
                try lab[4].copyHome(of: lab[2])
                for host in people { try await host.start() }
                try await eventually("they see each other", within: .seconds(10)) {
                    try people.allSatisfy { try $0.who().allSatisfy { $0.state == "here" } }
                }
                let grace = try #require(try lab[2].claim("story").lock)
                try await eventually("Linus waits for it", within: .seconds(5)) {
                    try lab[3].lock("story") != nil
                }
                let line = try Background(lab[3], "claim", "story", "--wait", "20s")
                try await eventually("Linus is in line", within: .seconds(5)) {
                    try lab[1].lock("story")?.line.count == 1
                }
                let watch = try await lab[1].watch()
                try await lab[4].start()
                for host in lab.hosts {
                    try await eventually("\(host) names the pair", within: .seconds(8)) {
                        let status = try host.byline("status").output
                        return status.contains("the same key")
                            || status.contains("the key of Grace")
                    }
                    #expect(try host.check("story", grace) != 0, "\(host)")
                }
                try await eventually("a colleague is told where both are", within: .seconds(10)) {
                    let said = try lab[3].byline("status").output
                    guard said.contains(lab[2].address), said.contains(lab[4].address) else {
                        throw NotAsExpected(description: said)
                    }
                    return true
                }
                for host in [lab[2], lab[4]] {
                    let refused = try host.byline("claim", "other")
                    #expect(refused.status == 1 && refused.errors.contains("join again"))
                }
                #expect(try lab[1].notices("--keep").map(\.event) == ["cloned"], "an admin")
                #expect(try lab[3].notices("--keep").isEmpty, "no admin")
                #expect(
                    try await line.end(within: .seconds(25)).status == 3, "Linus has waited in vain"
                )
                #expect(try lab[1].lock("story")?.claim == grace.claim)
                for event in ["released", "claimed", "offered", "orphaned"] {
                    #expect(try watch.events(event, "story").isEmpty, "\(event)")
                }
                try await lab[4].stop()
                try await eventually("Grace goes on", within: .seconds(25)) {
                    try lab[1].check("story", grace) == 0 && lab[2].check("story", grace) == 0
                }
                #expect(try lab[2].claim("other").outcome == "held")
            }
        }

        @Test("after a rekey, the editor continues with a new key and the old key is refused")
        func freshKey() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[3].copyHome(of: lab[2])
                for host in lab.hosts.prefix(2) { try await host.start() }
                try await eventually("they see each other", within: .seconds(10)) {
                    try lab[1].sees("Grace") == "here" && lab[2].sees("Ada") == "here"
                }
                #expect(try lab[2].claim("story").outcome == "held")
                try await lab[3].start()
                try await eventually("Ada hears of the copy", within: .seconds(8)) {
                    try lab[1].byline("status").output.contains("the key of Grace")
                }
                let asked = try lab[1].byline("rekey", "Grace")
                #expect(asked.status == 1 && asked.errors.contains("released immediately: story"))
                let code = try lab[1].succeed("rekey", "Grace", "--yes", "--reason", "copied")
                    .lastWord
                let said = "Ada on host-1 gave you a new key and revoked the old one"
                for host in [lab[2], lab[3]] {
                    try await eventually("\(host) is told that it is out", within: .seconds(5)) {
                        try host.byline("status").output.contains(said)
                    }
                    #expect(try host.byline("claim", "story").status == 1)
                }
                try lab[4].succeed("join", code, "--name", "Grace")
                try await lab[4].start()
                try await eventually("Grace has her article again", within: .seconds(15)) {
                    try lab[1].lock("story")?.holder.device == "host-4"
                        && lab[4].lock("story")?.holder.isSelf == true
                }
                #expect(try lab[1].status().members == 2)
            }
        }
    }
}

extension Host {
    /// Puts a copy of another host's home here, key included.
    fileprivate func copyHome(of other: Host) throws {
        try? FileManager.default.removeItem(at: home)
        try FileManager.default.copyItem(at: other.home, to: home)
    }
}
