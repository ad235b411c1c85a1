import TestSupport
import Testing

extension LabSuite {
    /// Colleagues who leave during the day, and networks that only look as if they had.
    @Suite struct Workday {
        private let editors = ["Ada", "Grace", "Linus"]

        @Test("an editor can save after her only colleague vanishes, until the router does too")
        func oneLid() async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try lab[1].succeed("claim", "story")
                try lab[2].vanish()
                try await lab[1].awaitCheck("story", "0 alone")
                try await lab[1].expectCheck("story", toKeep: 0, for: .seconds(5))
                // Her switch loses its uplink; her own carrier stays.
                try lab.run("router", "off")
                try await lab[1].awaitCheck("story", "6 cutOff")
            }
        }

        @Test("an editor can save when two colleagues suspend their laptops together")
        func lunch() async throws {
            var lids: [Lid] = []
            try await Lab.withOffice(of: editors) { lab in
                for host in lab.hosts.dropFirst() { lids.append(try await Lid(of: host)) }
            } _: { lab in
                try lab[1].succeed("claim", "story")
                try lab[2].succeed("claim", "essay")
                try await Lid.shut(lids)
                try await lab[1].expectCheck("story", toKeep: 0, for: .seconds(10))
                #expect(try lab[1].status().connectivity == "alone")
                #expect(
                    try lab[1].lock("essay")?.holder.editor == "Grace", "sleep releases nothing")

                for lid in lids { try await lid.open() }
                try await lab[2].awaitCheck("essay", "0 connected")
                try await lab.meet()
            }
        }

        @Test("a holder whose packets are dropped is unverified before a colleague can claim")
        func unheard() async throws {
            try await Lab.withOffice(of: editors) { lab in
                try lab[1].succeed("claim", "story")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try lab.mute(1)
                try await lab[1].awaitCheck("story", "6 cutOff", within: .seconds(9))
                // At about this time the links break, and peers are quiet until their next beacon.
                try await eventually("she hears Grace, and knows that nobody hears her") {
                    let check = try lab[1].checkSave("story")
                    #expect(check.summary == "6 cutOff")
                    return try check.answer.text.contains("receives its messages")
                        && lab[1].sees("Grace") == "here"
                        && lab[1].status().cutOffReason == "unheard"
                }
                try await eventually("Grace can claim the orphan", within: .seconds(22)) {
                    #expect(try lab[1].check("story", nil) != 0)
                    return try lab[2].claim("story").outcome == "held"
                }
                #expect(try lab[2].checkSave("story").summary == "0 connected")
                #expect(try lab[1].check("story", nil) != 0)
            }
        }

        @Test(
            "on a network that isolates its clients, a colleague's mDNS answer prevents a save",
            arguments: ["none", "all"])
        func isolation(avahi: String) async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"], avahi: avahi) { lab in
                try await lab[1].shutDown()
                try lab.isolateClients()
                try await lab[1].boot()
                try lab[1].succeed("claim", "story")
                try await lab[1].expectCheck("story", toKeep: 6, for: .seconds(12))
                #expect(try lab[1].status().cutOffReason == "unreachable")
                try lab.unplug(2)
                try await lab[1].awaitCheck("story", "0 alone")
            }
        }
    }
}
