import TestSupport
import Testing

extension LabSuite {
    @Suite struct RemovedMember {
        @Test("a removed member cannot change anything with its old keys and roster")
        func comesBack() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try rogue.attack("come_back", lab[1].address, lab[2].address)
                let lock = try await lab.agreeOnLock(of: "regained", within: .promptly)
                #expect(lock.holder.editor == "Mallory", "a member may")

                try lab[1].succeed("remove", "Mallory", "--yes")
                try await eventually("both have heard of it", within: .promptly) {
                    try lab.hosts.allSatisfy { try $0.status().members == 2 && $0.locks().isEmpty }
                }
                try rogue.attack("come_back", lab[1].address, lab[2].address)
                for host in lab.hosts {
                    let after = try host.status()
                    #expect(after.members == 2 && after.drops > 0, "\(after)")
                    #expect(try host.locks().isEmpty)
                }
                try await lab.agree(within: .seconds(5))
                try await lab.expectSound()
            }
        }

        @Test("a stolen admin machine can remove editors, but not a more senior admin")
        func deposing() async throws {
            try await Lab.withRogue(among: ["Ada", "Grace"]) { lab, rogue in
                try lab[1].succeed("promote", "Mallory", "--yes")
                let editors = try lab.hosts.map { try $0.memberID() }
                try rogue.attack("depose", lab[1].address, editors[0], editors[1])
                try await eventually("Grace is removed", within: .promptly) {
                    try lab[1].status().members == 2 && lab[1].sees("Grace") == nil
                }
                try lab[1].succeed("remove", "Mallory", "--yes")
                #expect(try lab[1].sees("Mallory") == nil)
                try rogue.attack("depose", lab[1].address, editors[0])
                #expect(try lab[1].claim("story").outcome == "held")
                try lab[1].succeed("invite")
            }
        }
    }
}
