import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// A member without an editor, joined and run as `byline daemon install` does.
    @Suite struct AlwaysOn {
        private func recoveryFile(_ lab: Lab) -> URL {
            lab[1].directory.appendingPathComponent("recovery-code")
        }

        /// Builds an office with these editors, and the always-on member on the last host.
        private func withSpare(
            _ editors: [String], policy: String = "advisory",
            _ body: (Lab, Host) async throws -> Void
        ) async throws {
            try await Lab.with(hosts: editors.count + 1) { lab in
                try lab.run("router", "answering")
                let recovery = try await lab.found(editors, policy: policy)
                try recovery.write(to: recoveryFile(lab), atomically: false, encoding: .utf8)
                for host in lab.hosts.dropLast() { try await host.start() }
                let spare = lab[editors.count + 1]
                try spare.succeed(
                    "join", lab[1].succeed("invite").lastWord, "--name", "spare", "--agent",
                    "--peer", lab[1].address)
                try await spare.start("--no-board", "--no-notify")
                try await lab.meet(within: .seconds(20))
                if policy == "quorum" { try await lab.vote(within: .seconds(20)) }
                try await body(lab, spare)
            }
        }

        @Test("an always-on member passes a save and history to an editor who arrives later")
        func overnight() async throws {
            try await withSpare(["Ada", "Grace"]) { lab, spare in
                let ada = lab[1]
                let grace = lab[2]
                try await grace.shutDown()
                for revision in ["41", "42"] {
                    try ada.succeed("claim", "story")
                    try ada.succeed("release", "story", "--revision", revision)
                    try await eventually("the spare machine has it") {
                        try spare.status().stateDigest == ada.status().stateDigest
                    }
                }
                try await ada.shutDown()
                // An upgrade or a reboot during the night loses nothing.
                try await spare.stop()
                try await spare.start()

                try await grace.boot()
                try await eventually("Grace has Ada's history", within: .seconds(30)) {
                    try grace.history("story").tenures.map {
                        "\($0.holder.editor) \($0.end?.way ?? "")"
                    }
                        == ["Ada released", "Ada released"]
                }
                try await eventually("Grace is connected") {
                    try grace.status().connectivity == "connected"
                }
                let revision = try grace.claim("story").lock?.lastRevision
                #expect(revision?.revision == "42" && revision?.by.editor == "Ada")
                #expect(
                    try grace.checkSave("story", "--revision", "41").answer.outcome == "staleCopy")
                #expect(try grace.checkSave("story", "--revision", "42").status == 0)
                #expect(try grace.succeed("who").output.contains("spare (agent)"))
                let shown = try #require(grace.who().first { $0.editor == "spare" })
                #expect(shown.activity == nil)
            }
        }

        @Test("editors keep working, together and alone, after the always-on member fails")
        func switchedOff() async throws {
            try await withSpare(["Ada", "Grace"]) { lab, spare in
                let ada = lab[1]
                let grace = lab[2]
                try await ada.learnNetwork()
                try ada.succeed("claim", "story")
                try lab.unplug(spare.number)
                spare.crash()
                try await eventually("it is gone", within: .seconds(20)) {
                    try ada.sees("spare") == "gone" && grace.sees("spare") == "gone"
                }
                try await ada.awaitCheck("story", "0 connected")
                try ada.succeed("give", "story", "Grace")
                try await grace.awaitCheck("story", "0 connected")

                try await grace.shutDown()
                try await ada.shutDown()
                try await ada.boot()
                try ada.succeed("claim", "essay")
                try await ada.awaitCheck("essay", "0 alone", within: .seconds(20))
            }
        }

        @Test("under quorum, one of two editors needs the always-on member, but both do not")
        func voter() async throws {
            try await withSpare(["Ada", "Grace"], policy: "quorum") { lab, spare in
                let ada = lab[1]
                let grace = lab[2]
                try await grace.stop()
                #expect(try ada.claim("story", "--wait", "20s").outcome == "held")
                try await spare.stop()
                #expect(try ada.claim("essay").outcome == "pending")
                try await grace.start()
                try await ada.awaitCheck("essay", "0 connected", within: .seconds(20))
            }
        }

        @Test("under quorum, a sole editor needs the recovery code without the always-on member")
        func singleEditor() async throws {
            try await withSpare(["Ada"], policy: "quorum") { lab, spare in
                let ada = lab[1]
                try spare.succeed("leave", "--yes")
                try await eventually("Ada knows that it has left") { try ada.status().members == 1 }
                #expect(try ada.claim("story").outcome == "pending")
                let recovery = try Command.text(of: recoveryFile(lab))
                let recovered = try ada.run("sh", "-c", "echo \(recovery) | byline recover --yes")
                #expect(recovered.status == 0, "\(recovered)")
                #expect(try ada.claim("essay", "--wait", "20s").outcome == "held")
            }
        }

        @Test("under quorum, two of three editors suffice once a dead always-on member is removed")
        func oddNumber() async throws {
            try await withSpare(["Ada", "Grace", "Linus"], policy: "quorum") { lab, spare in
                let ada = lab[1]
                let linus = lab[3]
                try await spare.stop()
                try await linus.stop()
                #expect(try ada.claim("story").outcome == "pending")
                try await linus.start()
                try await ada.awaitCheck("story", "0 connected", within: .seconds(20))
                try ada.succeed("remove", "spare", "--yes")
                try await eventually("two of three voters suffice", within: .seconds(20)) {
                    try lab.hosts.dropLast().allSatisfy {
                        try $0.metrics().contains("\nbyline_voters 3\n")
                    }
                }
                try await linus.stop()
                #expect(try ada.claim("essay", "--wait", "20s").outcome == "held")
            }
        }
    }
}
