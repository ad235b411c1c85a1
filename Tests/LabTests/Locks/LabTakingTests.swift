import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Taking {
        @Test("taking from an active holder needs confirmation, and the holder sees the reason")
        func manners() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let watch = try await lab[1].watch()
                #expect(try lab[1].claim("story").outcome == "held")
                let ada = try await lab.agreeOnLock(of: "story", within: .promptly)
                try await eventually("Grace sees that Ada is at work", within: .promptly) {
                    try lab[2].lock("story")?.activity == "active"
                }
                let asked = try lab[2].byline("take", "story", "--json")
                #expect(asked.status == 3)
                #expect(try asked.decoded(as: LockAnswer.self).refusal == "needsConfirmation")
                #expect(try watch.events("lost", "story").isEmpty, "nothing has happened yet")
                let taken = try lab[2].byline(
                    "take", "story", "--yes", "--reason", "deadline", "--json")
                #expect(try taken.decoded(as: LockAnswer.self).outcome == "held")
                try await eventually("Ada hears who, when and why", within: .promptly) {
                    guard let loss = try watch.events("lost", "story").first else { return false }
                    return loss.by?.editor == "Grace" && loss.why == "deadline"
                        && loss.since != nil && loss.reason == "takenOver"
                }
                #expect(try lab[1].check("story", ada) == 3, "she may not save any more")
                let told = try lab[1].succeed("notices").output
                #expect(told.contains("Grace") && told.contains("saying \"deadline\""))
            }
        }

        @Test("an agent needs --force to take an article from a person")
        func agents() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                let refused = try lab[2].byline(
                    "take", "story", "--agent", "linter", "--yes", "--json")
                #expect(refused.status == 3)
                #expect(try refused.decoded(as: LockAnswer.self).refusal == "agentMustForce")
                try lab[2].succeed("take", "story", "--agent", "linter", "--force")
                try await eventually("Ada sees a program", within: .promptly) {
                    let lock = try lab[1].lock("story")
                    return lock?.holder.kind == "agent" && lock?.holder.agent == "linter"
                }
                #expect(try lab[1].succeed("who").output.contains("story (linter)"))
                #expect(
                    try lab[1].byline("take", "story").status == 0, "a program is not asked")
            }
        }

        @Test("a machine that joined with --agent is an agent to all members")
        func agentMachine() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                let code = try lab[1].succeed("invite").lastWord
                try lab[2].succeed("join", code, "--name", "linter", "--agent")
                try await lab[2].start()
                try await lab.meet()
                #expect(try lab[1].succeed("who").output.contains("linter (agent)"))
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                #expect(try lab[2].byline("take", "story", "--yes").status == 3)
                #expect(try lab[2].byline("take", "story", "--force").status == 0)
                try await eventually("Ada has it back unasked", within: .promptly) {
                    try lab[1].byline("take", "story").status == 0
                }
            }
        }

        @Test("a lock moves to an editor's linked device, and the first device is notified")
        func elsewhere() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Ada", "Grace"]) { lab in
                let watch = try await lab[1].watch()
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                #expect(
                    try lab[2].byline("claim", "story").status == 3, "equal names prove nothing")
                let keys = try lab.hosts.map { try $0.who().first(where: \.isSelf)?.member ?? "" }
                try lab[2].succeed("devices", "--add", keys[0])
                try await eventually("the first machine is told", within: .promptly) {
                    try lab[1].succeed("devices").output.contains("wants to link")
                }
                #expect(try lab[2].byline("claim", "story").status == 3, "nor does one's own word")
                try lab[1].succeed("devices", "--add", keys[1])
                try await eventually("it goes on", within: .promptly) {
                    try lab[2].byline("claim", "story").status == 0
                }
                try await eventually("and the first machine knows where", within: .promptly) {
                    let losses = try watch.events("lost", "story")
                    return losses.count == 1 && losses[0].reason == "continued"
                        && losses[0].by?.device == "host-2"
                }
                #expect(try lab[1].succeed("notices").output.contains("has moved to host-2"))
            }
        }

        @Test("a key prefix identifies a member wherever a name does")
        func digits() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let grace = String(
                    try lab[2].who().first(where: \.isSelf)?.member.prefix(8) ?? "")
                #expect(try lab[1].claim("story").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                try lab[2].succeed("ask", "story")
                try await eventually("Ada is asked", within: .promptly) {
                    try lab[1].lock("story")?.line.map(\.asks) == [true]
                }
                try lab[1].succeed("answer", "story", grace, "--decline")
                try lab[1].succeed("give", "story", grace)
                try lab[1].succeed("devices", "--add", grace)
                try await eventually("her history tells of it", within: .promptly) {
                    try lab[1].byline("history", "--editor", grace).output.contains("Grace")
                }
                #expect(try lab[1].byline("give", "story", String(grace.prefix(7))).status == 1)
            }
        }

        @Test("the next holder sees the last saved revision, and an older copy is refused")
        func revisions() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                #expect(try lab[1].claim("story", "--revision", "41").outcome == "held")
                _ = try await lab.agreeOnLock(of: "story", within: .promptly)
                try lab[2].succeed("take", "story", "--yes")
                _ = try await eventually("Ada knows", within: .promptly) {
                    try lab[1].lock("story")?.holder.editor == "Grace"
                }
                try lab[2].succeed("release", "story", "--revision", "42")
                try await eventually("it is free", within: .promptly) {
                    try lab[1].lock("story") == nil
                }
                let claimed = try lab[1].byline("claim", "story", "--revision", "41", "--json")
                #expect(claimed.status == 0 && claimed.errors.contains("42"))
                let answer = try claimed.decoded(as: LockAnswer.self)
                #expect(answer.warning?.contains("Grace") == true)
                #expect(answer.lock?.lastRevision?.revision == "42")
                #expect(answer.lock?.lastRevision?.by.editor == "Grace")
                #expect(try lab[1].byline("check", "story", "--revision", "41").status == 3)
                #expect(try lab[1].byline("check", "story", "--revision", "42").status == 0)
                let history = try lab[1].succeed("history", "story").output
                #expect(history.contains("released, 42"))
            }
        }
    }
}
