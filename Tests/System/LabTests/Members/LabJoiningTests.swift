import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Joining {
        @Test("a refused join reports the reason, and leaves the home ready for another try")
        func refusals() async throws {
            try await Lab.with(hosts: 3) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                let code = try lab[1].succeed("invite").lastWord
                let brief = try lab[1].succeed("invite", "--expires", "1s").lastWord
                let expired = Date(timeIntervalSinceNow: 1.1)
                let withdrawn = try lab[1].succeed("invite", "--role", "admin").lastWord
                let invites = try lab[1].succeed("invites").output.split(separator: "\n")
                let invite = try #require(invites.first { $0.contains("admin") }?.prefix(8))
                try lab[1].succeed("uninvite", String(invite))
                try lab[2].succeed("join", code, "--name", "Grace")
                #expect(try lab[2].byline("join", code, "--name", "Grace").status == 1, "taken")

                func expectRefusal(of code: String, saying words: String) throws {
                    let outcome = try lab[3].byline(
                        "join", code, "--name", "Linus", "--timeout", "10s")
                    #expect(outcome.status == 1 && outcome.errors.contains(words), "\(outcome)")
                }
                try expectRefusal(of: code, saying: "the code has already been used")
                try expectRefusal(of: withdrawn, saying: "withdrew the invite")
                try await eventually("the code has expired", within: .promptly) {
                    Date() > expired
                }
                try expectRefusal(of: brief, saying: "the code has expired")
                #expect(try lab[1].byline("status").output.contains("Linus"), "admins are warned")

                let good = try lab[1].succeed("invite").lastWord
                try await lab[1].stop()
                let alone = try lab[3].byline("join", good, "--name", "Linus", "--timeout", "4s")
                #expect(alone.status == 1 && alone.errors.contains("port 7947"), "\(alone)")
                #expect(alone.errors.contains("looking for a member"), "\(alone)")
                try await lab[1].start()
                var slip = good
                slip.replace("-", with: "", maxReplacements: 1)
                slip.removeLast()
                #expect(try lab[3].byline("join", slip, "--name", "Linus").status == 64)
                try lab[3].succeed("join", good, "--name", "Linus")
                #expect(try lab[1].status().members == 3)
                for again in [["init", "Again"], ["join", good]] {
                    let result = try lab[1].run(["byline"] + again + ["--name", "Ada", "--json"])
                    #expect(result.status == 1 && result.output.contains("already"))
                }
            }
        }

        @Test("a newcomer rejects a member that presents another newsroom or hides a removal")
        func rogueMember() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await lab.found(["Ada", "Grace", "Mallory"])
                try await lab[1].start()
                try await lab[3].start()
                try lab[1].succeed("remove", "Grace", "--yes")
                let former = try lab[1].succeed("members", "--former").output
                #expect(former.contains("Grace") && !former.contains("Mallory"))
                let code = try lab[1].succeed("invite").lastWord
                try await eventually("Mallory knows all that Ada does", within: .seconds(5)) {
                    try lab[1].status().stateDigest == lab[3].status().stateDigest
                        && lab[3].status().members == 2
                }
                try await lab[1].stop()
                try await lab[3].stop()
                let join = ["byline", "join", code, "--name", "Linus", "--peer"]
                let rogue = "\(lab[3].address):7947"
                #expect(try lab[4].run(join + [rogue, "--timeout", "1s"]).status == 1)
                for (trick, words) in [
                    ("genesis", "no member"), ("invite", "no member"),
                    ("removal", "member removals"),
                ] {
                    let attack = try lab[3].begin("receive_newcomer", lab[4].home.path, trick)
                    defer {
                        attack.send(SIGTERM)
                        attack.wait()
                    }
                    try await eventually("the rogue listens") {
                        try !lab[3].run("ss", "-Hltn", "sport = :7947").output.isEmpty
                    }
                    let outcome = try lab[4].run(join + [rogue, "--timeout", "4s"])
                    #expect(
                        outcome.status == 1 && outcome.errors.contains(words),
                        "\(trick): \(outcome)")
                    guard trick == "removal" else { continue }
                    try await lab[1].start()
                    let both = [rogue, "--peer", "\(lab[1].address):7947"]
                    let joined = try lab[4].run(join + both)
                    #expect(joined.status == 0, "\(joined)")
                }
                try await lab[4].start()
                #expect(try lab[4].sees("Grace") == nil)
            }
        }
    }
}
