import TestSupport
import Testing

extension LabSuite {
    /// Membership converges after a partition in which the sides made conflicting changes.
    @Suite struct Rosters {
        @Test("a code used on both sides of a partition admits one member, with warnings")
        func usedTwice() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts.prefix(2) { try await host.start() }
                let code = try lab[1].succeed("invite").lastWord
                try await eventually("Grace knows the invite", within: .seconds(10)) {
                    try lab[1].status().stateDigest == lab[2].status().stateDigest
                }
                try lab.partition([1, 3], [2, 4])
                try lab[4].succeed("join", code, "--name", "Mallory")
                try lab[3].succeed("join", code, "--name", "Linus")
                for host in lab.hosts.suffix(2) { try await host.start() }
                try await eventually("both are in, each on its side", within: .seconds(10)) {
                    try lab[1].sees("Linus") == "here" && lab[2].sees("Mallory") == "here"
                }
                try lab.heal()
                try await eventually("Linus, whom Ada admitted, stays", within: .seconds(30)) {
                    try lab[2].sees("Linus") == "here" && lab[2].sees("Mallory") == nil
                        && lab.hosts.prefix(3).allSatisfy { try $0.status().members == 3 }
                }
                for (host, words) in [
                    (lab[1], "used by more machines than it allows"),
                    (lab[4], "used its invite code first"),
                ] {
                    try await eventually("\(host) is told", within: .seconds(10)) {
                        try host.byline("status").output.contains(words)
                    }
                }
                #expect(try lab[4].byline("claim", "story").status == 1)
            }
        }

        @Test("of two admins who removed each other, the one with the recovery code stays")
        func removedEachOther() async throws {
            try await Lab.with(hosts: 3) { lab in
                let recovery = try await lab.found(["Ada", "Grace", "Linus"])
                for host in lab.hosts { try await host.start() }
                try await lab.meet()
                try lab.partition([1, 3], [2])
                try await eventually("Grace hears nobody", within: .seconds(15)) {
                    try lab[2].status().cutOff
                }
                try lab[1].succeed("remove", "Grace", "--yes")
                let recovered = try lab[2].run(
                    "sh", "-c", "echo \(recovery) | byline recover --yes")
                #expect(recovered.status == 0, "\(recovered)")
                try lab[2].succeed("remove", "Ada", "--yes")
                try lab.heal()
                try await eventually("Linus goes on with Grace", within: .seconds(40)) {
                    try lab[3].sees("Grace") == "here" && lab[2].sees("Linus") == "here"
                        && lab[3].sees("Ada") == nil
                }
                try await eventually("Ada is told", within: .seconds(40)) {
                    try lab[1].byline("status").output.contains("Grace on host-2 removed you")
                }
                #expect(try lab[3].claim("story").outcome == "held")
                try await eventually("Grace sees it", within: .promptly) {
                    try lab[2].lock("story")?.holder.editor == "Linus"
                }
            }
        }
    }
}
