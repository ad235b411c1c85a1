import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Membership and roles.
    @Suite struct Members {
        @Test("a removed machine is notified and loses its locks and links; offline hosts catch up")
        func removing() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace", "Linus", "Joan"]) { lab in
                let rest = [lab[1], lab[3]]
                let watches = [try await lab[1].watch(), try await lab[2].watch()]
                #expect(try lab[2].claim("budget").outcome == "held")
                _ = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
                try await lab[4].stop()

                let asked = try lab[1].byline("remove", "Grace")
                #expect(
                    asked.status == 1 && asked.errors.contains("released immediately: budget"),
                    "\(asked)")
                #expect(try lab[1].status().members == 4)
                try lab[1].succeed("remove", "Grace", "--yes", "--reason", "the laptop is stolen")

                for host in rest {
                    try await eventually("\(host) has let go of Grace", within: .promptly) {
                        try host.lock("budget") == nil && host.status().members == 3
                    }
                }
                try await eventually("nobody keeps a link to her", within: .promptly) {
                    try lab[2].status().counters["links"] == 0
                }
                let said =
                    "Ada on host-1 removed you from the newsroom, saying \"the laptop is stolen\""
                try await eventually("Grace is told of it, and of her article", within: .promptly) {
                    try lab[2].notices("--keep").map(\.text).contains(said)
                        && watches[1].events("lost", "budget").first?.reason == "removed"
                }
                try await eventually("and so is everybody", within: .promptly) {
                    let told = try watches[0].events().first { $0.event == "removed" }
                    return told?.member?.editor == "Grace" && told?.why == "the laptop is stolen"
                }
                let refused = try lab[2].byline("claim", "other")
                #expect(refused.status == 1 && refused.errors.contains("removed"), "\(refused)")
                #expect(try lab[2].succeed("status").output.contains(said))

                try await eventually(
                    "what the others say is sealed with a new key", within: .seconds(10)
                ) {
                    try lab[2].status().counters["drop.wire.otherKey"] ?? 0 > 0
                }
                #expect(try lab[3].claim("budget").outcome == "held")
                try await lab[4].start()
                try await eventually("Joan, who was away, knows all that", within: .seconds(10)) {
                    try lab[4].status().members == 3
                        && lab[4].lock("budget")?.holder.editor == "Linus"
                        && lab[4].sees("Ada") == "here"
                }
                #expect(
                    try lab[4].byline("remove", "Grace", "--yes").errors.contains("was removed"))
            }
        }

        @Test("a promoted admin can invite, and a non-admin is told which admin to ask")
        func promoting() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Sam", "Sam"]) { lab in
                let mayNot = try lab[2].byline("remove", "host-3", "--yes")
                #expect(
                    mayNot.status == 1 && mayNot.errors.contains("ask Ada on host-1"), "\(mayNot)")
                let ambiguous = try lab[1].byline("promote", "Sam", "--yes")
                #expect(ambiguous.status == 64, "\(ambiguous)")
                #expect(ambiguous.errors.contains("one of host-2, host-3"), "\(ambiguous)")
                #expect(try lab[2].byline("invite").status == 1)
                try lab[1].succeed("promote", "host-2", "--yes")
                try await eventually("the new admin is told", within: .promptly) {
                    try lab[2].notices().map(\.text) == ["Ada on host-1 made you an admin"]
                }
                #expect(try lab[2].notices().isEmpty)
                try lab[2].succeed("invite")
                let senior = try lab[2].byline("remove", "Ada", "--yes")
                #expect(senior.status == 1 && senior.errors.contains("before you"), "\(senior)")
                let own = try lab[2].byline("remove", "host-2", "--yes")
                #expect(own.status == 1 && own.errors.contains("cannot remove yourself"), "\(own)")
            }
        }

        @Test("the recovery code appoints a new admin when the founder's machine is lost")
        func recovering() async throws {
            try await Lab.with(hosts: 3) { lab in
                let founding = try lab[1].succeed(
                    "init", "The Daily Example", "--name", "Ada", "--json")
                let founded: Founded = try founding.decoded()
                try await lab[1].start()
                for (number, editor) in [(2, "Grace"), (3, "Linus")] {
                    let code = try lab[1].succeed("invite").lastWord
                    try lab[number].succeed("join", code, "--name", editor)
                    try await lab[number].start()
                }
                try await lab.meet()
                lab[1].crash()

                func recover(with code: String) throws -> Outcome {
                    try lab[2].run("sh", "-c", "echo \(code) | byline recover --yes")
                }
                let slip = try recover(with: String(founded.recovery.dropLast()) + "2a")
                #expect(slip.status == 64 && slip.errors.contains("letters"), "\(slip)")
                #expect(try lab[2].byline("invite").status == 1)
                #expect(try recover(with: founded.recovery).status == 0)
                try await eventually("everybody knows the new admin", within: .promptly) {
                    try lab[3].succeed("members").output.matches(of: /Grace.*admin/).count == 1
                }
                try lab[2].succeed("remove", "Ada", "--yes", "--reason", "lost with the machine")
                try lab[2].succeed("invite")
                try await lab[1].start()
                try await eventually(
                    "the lost machine is out when it comes back", within: .seconds(10)
                ) {
                    try lab[1].succeed("status").output.contains("Grace on host-2 removed you")
                }
            }
        }

        @Test("an editor changes names, and leaves")
        func leaving() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let watch = try await lab[1].watch()
                try lab[2].succeed("rename", "Grace Hopper", "--device", "laptop")
                try await eventually("the others hear of the new name", within: .promptly) {
                    try watch.events().contains {
                        $0.text == "Grace on host-2 is now Grace Hopper on laptop"
                    }
                }
                #expect(try lab[1].byline("leave", "--yes").errors.contains("you are an admin"))
                #expect(try lab[2].claim("budget").outcome == "held")
                _ = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
                try lab[2].succeed("leave", "--yes")
                #expect(try lab[2].byline("leave", "--yes").errors.contains("no longer a member"))
                try await eventually("the others have let go", within: .promptly) {
                    try lab[1].status().members == 1 && lab[1].lock("budget") == nil
                        && watch.events().contains { $0.event == "left" }
                }
                #expect(try lab[2].byline("claim", "budget").status == 1)
            }
        }
    }
}
