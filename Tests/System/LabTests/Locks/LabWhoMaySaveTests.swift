import TestSupport
import Testing

extension LabSuite {
    /// Firewalls that refuse connections as a crashed daemon's machine does.
    @Suite struct KillSwitch {
        @Test(arguments: [
            ("reject", "true"), ("ip daddr 10.77.0.254 accept; reject", "true"),
            ("meta l4proto tcp reject with tcp reset; reject", "false"),
        ])
        func `an editor whose VPN kill switch blocks the LAN cannot claim a colleague's article`(
            rule: String, alone: String
        ) async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                try await lab[1].stop()
                lab[1].environment = ["BYLINE_ALONE=\(alone)"]
                try await lab[1].start()
                try await lab.meet()
                try lab[1].succeed("claim", "essay")
                try lab[2].succeed("claim", "story")
                _ = try await lab.agreeOnLock(of: "story", within: .seconds(5))
                try lab[1].filter("oif lo accept; \(rule)", hook: "output")
                if alone == "true" {
                    // Many kill switches also drop what arrives, except from the router.
                    let chain =
                        "type filter hook input priority 0; ip saddr 10.77.0.254 accept; "
                        + "iif eth0 drop;"
                    try lab[1].sh("nft 'add chain inet filter input { \(chain) }'")
                }
                try await lab[1].awaitCheck("essay", "6 cutOff")
                // Longer than the timeout of a link, and then the grace period.
                try await lab[1].expectCheck("essay", toKeep: 6, for: .seconds(30))
                #expect(try lab[1].claim("story").outcome == "refused")
                #expect(try lab[2].checkSave("story").status == 0)
                if alone == "true" {
                    #expect(try lab[1].checkSave("essay").answer.text.contains("firewall or VPN"))
                }
                try await lab[1].awaitFinding("firewall-here")
                try lab[1].sh("nft flush ruleset")
                try await lab[1].awaitCheck("essay", "0 connected", within: .seconds(15))
            }
        }

        @Test func `a real crash of the only colleague is noticed at once`() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                try lab[1].succeed("claim", "story")
                try await lab[1].awaitCheck("story", "0 connected")
                try await steadily("both are settled", for: .seconds(5)) {
                    try lab[1].sees("Grace") == "here"
                }
                lab[2].crash()
                try await lab[1].awaitCheck("story", "0 alone", within: .promptly)
            }
        }
    }

    @Suite struct KnownNetworks {
        private struct List: Decodable {
            struct Network: Decodable {
                let router: String
                let known: Bool
                let current: Bool
            }

            let networks: [Network]
        }

        private func networks(of host: Host) throws -> [List.Network] {
            let list: List = try host.succeed("networks", "--json").decoded()
            return list.networks
        }

        @Test func `another router counts as the office only once it is trusted`() async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                let ada = lab[1]
                for host in 1...2 { try lab.carryAway(host) }
                try await eventually("they meet behind the other router", within: .seconds(30)) {
                    try ada.sees("Grace") == "here"
                        && networks(of: ada).map(\.known) == [false, true]
                }
                try await steadily("it stays unknown", for: .seconds(12)) {
                    try networks(of: ada).map(\.known) == [false, true]
                }
                for host in lab.hosts { try await host.stop() }
                try await ada.start()
                try ada.succeed("claim", "story")
                try await ada.expectCheck("story", toKeep: 6, for: .seconds(7))
                #expect(try ada.checkSave("story").answer.text.contains("`byline networks trust`"))
                let router = try #require(try networks(of: ada).first { $0.current }).router
                let finding = try await ada.awaitFinding("cut-off")
                #expect(finding.cause.contains("(\(router)) is unknown"), "\(finding)")
                try ada.sh(finding.commands)
                try await ada.awaitCheck("story", "0 alone")

                for wrong in ["10.77.0.0/24", "nonsense"] {
                    #expect(try ada.byline("networks", "forget", wrong).status == 64)
                }
                try ada.succeed("networks", "forget", router.uppercased())
                ada.crash()
                try await ada.start()
                try await eventually("only the office is known") {
                    try networks(of: ada).map(\.known) == [false, true]
                }
            }
        }

        @Test func `the doctor and the metrics explain a missing majority`() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await lab.found(["Ada", "Grace", "Linus", "Jo"], policy: "quorum")
                for host in lab.hosts { try await host.start() }
                try await lab.vote(within: .seconds(30))
                for host in lab.hosts.suffix(2) { try await host.stop() }
                let finding = try await lab[1].awaitFinding("cut-off")
                #expect(finding.cause.contains("2 of 4"), "\(finding)")
                #expect(finding.machines == ["Jo on host-4", "Linus on host-3"])
                #expect(try lab[1].metrics().contains("\nbyline_cut_off 1\n"))
            }
        }
    }
}
