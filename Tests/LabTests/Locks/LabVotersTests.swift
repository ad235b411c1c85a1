import TestSupport
import Testing

extension LabSuite {
    /// The set of voters under the policy `quorum`.
    @Suite struct Voters {
        @Test("a minority cannot become a majority by admitting members, who vote after healing")
        func newcomers() async throws {
            try await Lab.with(hosts: 5) { lab in
                let founders = ["Ada", "Grace", "Linus"]
                try await lab.found(founders, policy: "quorum")
                for host in lab.hosts.prefix(3) { try await host.start() }
                try await eventually("the three vote", within: .seconds(10)) {
                    try lab.hosts.prefix(3).allSatisfy { try $0.voters() == founders }
                }
                try lab.partition([1, 4, 5], [2, 3])
                for (number, editor) in [(4, "Joan"), (5, "Mary")] {
                    try lab[number].succeed(
                        "join", lab[1].succeed("invite").lastWord, "--name", editor)
                    try await lab[number].start()
                }
                try await eventually("all know Mary on that side", within: .seconds(5)) {
                    try [1, 4, 5].allSatisfy { try lab[$0].status().members == 5 }
                }
                #expect(try lab[4].byline("claim", "story", "--wait", "2s").status == 4)
                #expect(try lab[2].claim("story").outcome == "held")
                #expect(try lab[1].voters() == founders)
                let reason = "2 of the 3 voters must agree, and 1 is here"
                #expect(try lab[4].succeed("status").output.contains(reason))

                try lab.heal()
                try await lab.vote(within: .seconds(20))
                #expect(try !lab[4].succeed("status").output.contains("is not a voter yet"))
                #expect(
                    try await lab.agreeOnLock(of: "story", within: .seconds(5)).holder.editor
                        == "Grace")
            }
        }

        @Test("the recovery code unblocks claims after a majority is permanently lost")
        func recovering() async throws {
            try await Lab.with(hosts: 3) { lab in
                let founding = try lab[1].succeed(
                    "init", "Gazette", "--name", "Ada", "--policy", "quorum", "--json")
                let founded: Founded = try founding.decoded()
                try await lab[1].start()
                for (number, editor) in [(2, "Grace"), (3, "Linus")] {
                    try lab[number].succeed(
                        "join", lab[1].succeed("invite").lastWord, "--name", editor)
                    try await lab[number].start()
                }
                try await lab.meet()
                try await lab.vote()
                lab[1].crash()
                lab[3].crash()

                func recover() throws {
                    let outcome = try lab[2].run(
                        "sh", "-c", "echo \(founded.recovery) | byline recover --yes")
                    #expect(outcome.status == 0, "\(outcome)")
                }
                try recover()
                try lab[2].succeed("remove", "Ada", "--yes")
                let asked = try lab[2].byline("remove", "Linus")
                #expect(asked.errors.contains("not be a majority of the 3 voters"), "\(asked)")
                try lab[2].succeed("remove", "Linus", "--yes")
                #expect(try lab[2].byline("claim", "story", "--wait", "1s").status == 4)
                try recover()
                #expect(try lab[2].voters() == ["Grace"])
                #expect(try lab[2].claim("story").outcome == "held")
            }
        }
    }
}
