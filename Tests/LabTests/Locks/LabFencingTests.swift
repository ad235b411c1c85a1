import TestSupport
import Testing

extension LabSuite {
    @Suite struct Fencing {
        /// Up to 5 s until a member is gone, the grace period of 15 s, and a margin.
        private static let orphaned = Duration.seconds(20) + .promptly

        @Test(
            "a fenced store never loses a newer text to a stale or cut-off holder",
            arguments: ["advisory", "quorum"])
        func fileStore(policy: String) async throws {
            let editors = ["Ada", "Grace", "Linus"]
            try await Lab.withNewsroom(of: editors, policy: policy) { lab in
                let store = try FileStore(in: lab)
                let ada = try #require(try lab[1].claim("story").lock)
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                #expect(try lab.hosts.allSatisfy { try $0.check("story", ada) == 0 })
                #expect(try lab[1].check("story", nil) == 0 && lab[2].check("story", nil) == 3)
                #expect(try store.checkAndSave("story", ada, "one", from: lab[1]).status == 0)

                let watch = try await lab[1].watch()
                try lab.partition([1], [2, 3])
                try await eventually("Ada doubts herself", within: .seconds(8)) {
                    try lab[1].check("story", ada) == 6
                }
                #expect(try lab[1].lock("story")?.state == "unverified")
                try await watch.once("unverified", "story")
                #expect(try lab[2].byline("claim", "story").status == 3, "nobody else may yet")
                #expect(try store.checkAndSave("story", ada, "two", from: lab[1]).status == 6)

                try await eventually("it is orphaned", within: Self.orphaned) {
                    try lab[2].lock("story")?.state == "orphaned"
                }
                try await eventually("the holder is gone for Linus, too", within: .promptly) {
                    try lab[3].check("story", ada) == 3
                }
                let grace = try #require(try lab[2].claim("story").lock)
                #expect(grace.token > ada.token)
                #expect(try store.checkAndSave("story", grace, "three", from: lab[2]).status == 0)
                // The store itself rejects a writer that skips `byline check`.
                let rude = try store.save("story", ada, "four", from: lab[1])
                #expect(rude.status == 1 && rude.errors.contains("stale"), "\(rude)")
                #expect(try lab[1].check("story", ada) == 6, "and still does not vouch for her")

                try lab.heal()
                try await lab.agree(within: .seconds(8))
                try await eventually("Ada is told", within: .seconds(5)) {
                    try watch.events("lost", "story").count == 1
                }
                try await expectGraceAlone(lab, store, ada: ada, grace: grace)
            }
        }

        private func expectGraceAlone(
            _ lab: Lab, _ store: FileStore, ada: Lock, grace: Lock
        ) async throws {
            let late = try lab[1].byline("check", "story", "--claim", ada.claim, "--json")
            #expect(late.status == 3)
            #expect(late.output.contains("\"outcome\":\"stale\""), "\(late)")
            #expect(late.errors.contains("Grace on host-2 holds story under token"), "\(late)")
            #expect(try store.checkAndSave("story", ada, "five", from: lab[1]).status == 3)
            // Under `advisory`, the holder may answer a competing claim with a higher token.
            let now = try #require(try lab[2].lock("story"))
            #expect(now.token >= grace.token)
            #expect(try lab.hosts.allSatisfy { try $0.check("story", now) == 0 })
            #expect(try store.checkAndSave("story", now, "six", from: lab[2]).status == 0)
            #expect(try store.text("story") == "six")
        }

        @Test("of two holders across a partition, the isolated one cannot save")
        func twoSides() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus"]) { lab in
                let store = try FileStore(in: lab)
                try lab.partition([1], [2, 3])
                let ada = try #require(try lab[1].claim("story").lock)
                let grace = try #require(try lab[2].claim("story").lock)
                #expect(try store.checkAndSave("story", grace, "grace", from: lab[2]).status == 0)
                try await eventually("Ada doubts herself", within: .seconds(8)) {
                    try lab[1].check("story", ada) == 6
                }
                #expect(try store.checkAndSave("story", ada, "ada", from: lab[1]).status == 6)
                try lab.heal()
                try await eventually("Grace has answered the rival with a new claim") {
                    try lab[2].lock("story").map { $0.claim != grace.claim } == true
                }
                let lock = try await lab.agreeOnLock(of: "story", within: .seconds(8))
                #expect(lock.holder.editor == "Grace", "a majority had acknowledged her")
                #expect(lock.token > ada.token)
                #expect(try store.checkAndSave("story", ada, "ada", from: lab[1]).status == 3)
                #expect(
                    try store.checkAndSave("story", lock, "more", from: lab[2]).status == 0)
                #expect(try store.save("story", ada, "ada", from: lab[1]).status == 1)
                #expect(try store.text("story") == "more")
            }
        }

        @Test("a restarted holder's lock is unverified until it reaches a peer")
        func restarted() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let token = try #require(try lab[1].claim("story").lock)
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                try await lab[1].stores("story")
                lab[1].crash()
                try lab.cut(1, 2)
                try await lab[1].start()
                #expect(try lab[1].check("story", token) == 6)
                try lab.heal()
                try await eventually("it does again", within: .seconds(8)) {
                    try lab[1].check("story", token) == 0
                }
                #expect(try lab[1].release("story").outcome == "released")
                #expect(try lab[1].check("story", token) == 3)
                #expect(try lab[1].byline("check", "story", "--token", "-1").status == 64)
            }
        }
    }
}
