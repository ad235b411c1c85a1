import TestSupport
import Testing

extension LabSuite {
    /// Ada, Grace and Linus work in the office, and Ken and Barbara at a second site.
    @Suite(.enabled(if: Lab.hasWireGuard, "needs wireguard-go and wireguard-tools"))
    struct SecondSite {
        @Test("one peer address joins two sites, which work apart while the tunnel is down")
        func advisory() async throws {
            try await Lab.withSecondSite(policy: "advisory") { lab in
                let grace = lab[2]
                let barbara = lab[5]
                try await lab.workTogether(grace, barbara)
                try await lab.establish("site", by: barbara)

                try lab.run("tunnel", "down")
                try await lab.awaitOrphan("site", at: grace)
                // Each site is connected in itself, so both may now save the same article.
                #expect(try grace.claim("site").outcome == "held")
                #expect(try barbara.claim("apart").outcome == "held")
                for host in [grace, barbara] { try await host.awaitCheck("site", "0 connected") }

                try await lab.restoreTunnel()
                try await lab.expectOneHolder(of: "site", between: grace, barbara)
                try await lab.awaitEstablished("apart", at: barbara)
            }
        }
    }

    @Suite(.enabled(if: Lab.hasWireGuard, "needs wireguard-go and wireguard-tools"))
    struct SecondSiteQuorum {
        @Test("while the tunnel is down, only the site with the majority claims and saves")
        func quorum() async throws {
            try await Lab.withSecondSite(policy: "quorum") { lab in
                let grace = lab[2]
                let barbara = lab[5]
                try await lab.workTogether(grace, barbara)
                try await lab.establish("site", by: barbara)

                try lab.run("tunnel", "down")
                try await barbara.awaitCheck("site", "6 cutOff", within: .seconds(20))
                #expect(try barbara.claim("apart", "--wait", "1s").outcome == "pending")
                try await lab.awaitOrphan("site", at: grace)
                #expect(try grace.claim("site", "--wait", "10s").outcome == "held")
                try await grace.awaitCheck("site", "0 connected")

                try await lab.restoreTunnel()
                try await lab.expectOneHolder(of: "site", between: grace, barbara)
                #expect(try barbara.lock("site")?.holder.editor == "Grace")
                try await lab.awaitEstablished("apart", at: barbara)
            }
        }
    }

    /// Ada's machine is the hub. Grace works in the office, and Linus, Ken and Barbara at home.
    @Suite(.enabled(if: Lab.hasWireGuard, "needs wireguard-go and wireguard-tools"))
    struct HomeOffices {
        @Test("editors who reach only a hub work with everybody, and are cut off without it")
        func advisory() async throws {
            try await Lab.withHomeOffices(policy: "advisory") { lab in
                let grace = lab[2]
                let linus = lab[3]
                let ken = lab[4]
                try await lab.workTogether(linus, ken)
                try await lab.establish("office", by: grace)
                try await lab.establish("home", by: linus)

                try lab.run("tunnel", "down")
                // His router answers, but he has never met a colleague behind it.
                try await linus.awaitCheck("home", "6 cutOff", within: .seconds(20))
                #expect(try linus.claim("apart").lock?.state == "unverified")
                #expect(try linus.claim("office").refusal == "cutOff")
                try await lab.awaitOrphan("home", at: grace)
                #expect(try linus.checkSave("home").summary == "6 cutOff")
                #expect(try grace.claim("home").outcome == "held")
                try await grace.awaitCheck("office", "0 connected")

                try await lab.restoreTunnel()
                try await lab.expectOneHolder(of: "home", between: grace, linus)
                try await lab.awaitEstablished("apart", at: linus)
            }
        }
    }

    @Suite(.enabled(if: Lab.hasWireGuard, "needs wireguard-go and wireguard-tools"))
    struct HomeOfficesQuorum {
        @Test("a majority forms through a hub, and a pending claim completes after an outage")
        func quorum() async throws {
            try await Lab.withHomeOffices(policy: "quorum") { lab in
                let grace = lab[2]
                let linus = lab[3]
                let ken = lab[4]
                try await lab.workTogether(linus, ken)
                try await lab.establish("office", by: grace)

                try lab.run("tunnel", "down")
                // Two of five are no majority either.
                try await grace.awaitCheck("office", "6 cutOff", within: .seconds(20))
                #expect(try linus.claim("apart", "--wait", "1s").outcome == "pending")

                try await lab.restoreTunnel()
                try await lab.awaitEstablished("apart", at: linus)
                try await grace.awaitCheck("office", "0 connected", within: .seconds(20))
            }
        }
    }
}
