import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct CommandLine {
        @Test("init, invite, join and members work as documented")
        func founding() async throws {
            try await Lab.with(hosts: 2) { lab in
                #expect(
                    try lab[1].succeed("init", "The Daily Example", "--name", "Ada").output
                        .contains("bylined"))
                #expect(try lab[1].byline("init", "Again", "--name", "Ada").status != 0)
                #expect(try lab[1].byline("invite").status == 5)
                #expect(try await lab[1].startInVain("--no-such-flag").status == 64)
                try await lab[1].start()
                let code = try lab[1].succeed("invite").lastWord
                try lab[2].succeed("join", code, "--name", "Grace")
                try await lab[2].start()
                try await eventually("both list both members", within: .seconds(5)) {
                    try lab.hosts.allSatisfy { host in
                        let text = try host.succeed("members", "--json").output
                        return text.contains("Ada") && text.contains("Grace")
                    }
                }
                let status = try lab[2].status()
                #expect(status.name == "The Daily Example" && status.policy == "advisory")
            }
        }

        @Test("a recorded run replays on another machine to the digest that the daemon ended with")
        func recordAndReplay() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await lab.found(["Ada", "Grace"], policy: "quorum")
                let log = lab[1].directory.appendingPathComponent("run.jsonl").path
                try await lab[1].start("--record", log)
                try await lab[2].start()
                try lab[3].succeed("join", lab[1].succeed("invite").lastWord, "--name", "Linus")
                try await lab[3].start()
                try await lab.meet()
                try await lab.vote()
                #expect(try lab[2].claim("budget").outcome == "held")
                try await lab[1].hears("budget", of: "Grace")
                try lab[1].succeed("take", "budget", "--yes")
                try lab[1].succeed("remove", "Linus", "--yes")
                // Both follow the removal after a delay, and change the digest.
                try await eventually("the key is rotated, and two vote", within: .seconds(20)) {
                    try lab[3].status().counters["drop.wire.otherKey", default: 0] > 0
                        && lab.hosts.prefix(2).allSatisfy {
                            try $0.metrics().contains("\nbyline_voters 2\n")
                        }
                }
                try await eventually("Ada and Grace alone agree", within: .seconds(10)) {
                    let ada = try lab[1].status()
                    let grace = try lab[2].status()
                    return ada.members == 2 && ada.stateDigest == grace.stateDigest
                }
                #expect(try lab[1].claim("front-page").outcome == "held")
                let digest = try lab[1].status().stateDigest
                try await lab[1].stop()
                // It has neither the key nor the home of the member who recorded it.
                let replay = try lab[3].run("bylined", "replay", log)
                #expect(replay.output.contains(digest), "\(replay)")
                let start = try lab[3].run("bylined", "replay", log, "--until", "1", "--diff")
                #expect(start.output.hasPrefix("1 started("), "\(start)")
                #expect(start.output.contains("\n    facts."), "\(start)")
                #expect(start.output.contains("\n1 actions; state digest "), "\(start)")
            }
        }
    }
}
