import TestSupport
import Testing

extension LabSuite {
    /// Colleagues who find each other by their stored addresses.
    @Suite struct StoredAddresses {
        /// Longer than twelve failed dials take.
        private static let headStart = Duration.seconds(40)

        private func morning(_ lab: Lab, first: Host, second: Host, within limit: Duration)
            async throws
        {
            try await first.start()
            try await steadily("\(first) waits", for: Self.headStart) {
                try first.status().peers == 0
            }
            try await second.start()
            try await lab.meet(within: limit)
            for host in lab.hosts { try await host.stop() }
        }

        @Test func `without multicast, two colleagues meet whoever starts first`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab.run("multicast", "off")
                try await lab.found(["Ada", "Bo"])
                try await morning(lab, first: lab[2], second: lab[1], within: .seconds(5))
                try await morning(lab, first: lab[1], second: lab[2], within: .seconds(5))
            }
        }

        @Test func `a colleague behind NAT who starts first meets the office`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab.run("multicast", "off")
                try await lab.found(["Bo", "Ada"])
                // Her links come from another address, and nothing passes in from outside.
                try lab[2].sh(
                    "ip address add 10.77.0.99/24 dev eth0",
                    "ip route add 10.77.0.1 dev eth0 src 10.77.0.99")
                try lab[2].closeFirewall()
                try await morning(lab, first: lab[2], second: lab[1], within: .seconds(35))
            }
        }

        @Test func `a stranger at Bo's earlier address does not make him gone`() async throws {
            try await Lab.with(hosts: 3) { lab in
                let stranger = lab[3]
                lab.setLastHostAside()
                let bo = lab[2]
                for host in lab.hosts { try host.sh("sysctl -w net.ipv6.conf.all.disable_ipv6=1") }
                try await lab.found(["Ada", "Bo"])
                for host in lab.hosts { try await host.start() }
                try await lab.meet()
                try await bo.stop()
                try bo.sh("ip address flush dev eth0", "ip address add 10.77.0.102/24 dev eth0")
                try stranger.sh("ip address add 10.77.0.2/24 dev eth0")
                try lab[1].forgetNeighbours()
                try await bo.start()
                try await lab.meet()
                let watch = try await lab[1].watch()
                defer { watch.end() }
                // Bo's kernel gives the link up, as after a lost keepalive, and so resets it.
                for _ in 1...6 {
                    try bo.sh(
                        "nft 'table inet cut { chain out { type filter hook output priority 0; "
                            + "tcp flags & syn == 0 reject with tcp reset; }; chain in { type "
                            + "filter hook input priority 0; iif eth0 tcp flags & syn == 0 reject "
                            + "with tcp reset; }; }'")
                    try lab[1].succeed("emit", "ping")
                    try bo.sh("nft delete table inet cut")
                    try await lab.meet()
                }
                #expect(try !watch.events().contains { $0.event == "memberGone" })
            }
        }
    }
}
