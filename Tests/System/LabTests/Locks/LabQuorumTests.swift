import TestSupport
import Testing

extension LabSuite {
    @Suite struct Quorum {
        private static let editors = ["Ada", "Grace", "Linus"]

        @Test("in a minority, claim and edit exit with 4, and edit withdraws its claim")
        func minority() async throws {
            try await Lab.withNewsroom(of: Self.editors, policy: "quorum") { lab in
                try lab.partition([1], [2, 3])
                let asked = try lab[1].byline("claim", "story", "--wait", "1s", "--json")
                #expect(asked.status == 4, "\(asked)")
                let missing = "1 more acknowledgement, from Grace on host-2, Linus on host-3"
                #expect(asked.errors.contains(missing))
                let answer: LockAnswer = try asked.decoded()
                #expect(answer.outcome == "pending" && answer.lock?.state == "pending")
                #expect(answer.lock?.missing?.members.map(\.editor) == ["Grace", "Linus"])
                try lab[1].succeed("release", "story")
                #expect(try lab[1].byline("claim", "story", "--wait", "0s").status == 4)
                try lab[1].succeed("release", "story")
                let edit = try lab[1].byline("edit", "story", "-n", "--", "echo", "ran")
                #expect(edit.status == 4 && edit.output.isEmpty, "\(edit)")
                let left = try lab[1].locks()
                #expect(left.isEmpty, "the session took its claim along: \(left)")
            }
        }

        @Test("an unknown policy is a usage error, and creates no newsroom")
        func wrongPolicy() async throws {
            try await Lab.with(hosts: 1) { lab in
                let outcome = try lab[1].byline(
                    "init", "Gazette", "--name", "Ada", "--policy", "majority")
                #expect(outcome.status == 64)
                #expect(outcome.errors.contains("majority"))
                try lab[1].succeed("init", "Gazette", "--name", "Ada", "--policy", "quorum")
                try await lab[1].start()
                let alone = try lab[1].claim("story")
                #expect(alone.outcome == "held", "alone, one is a majority")
                for wrong in ["soon", "-1s", "5y"] {
                    #expect(try lab[1].byline("claim", "story", "--wait", wrong).status == 64)
                }
            }
        }
    }
}
