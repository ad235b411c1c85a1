import TestSupport
import Testing

extension LabSuite {
    @Suite struct Cut {
        @Test("daemons that never had multicast find each other by mDNS alone")
        func neverMulticast() async throws {
            try await Lab.with(hosts: 3, avahi: "1") { lab in
                try await lab.found(["Ada", "Grace", "Linus"])
                try lab.run("multicast", "off", "7947")
                for host in lab.hosts { try host.launch() }
                try await lab.meet()
                try await claimsReachEveryone(lab)
            }
        }

        private func claimsReachEveryone(_ lab: Lab) async throws {
            for host in lab.hosts {
                let article = "story-\(host.number)"
                #expect(try host.claim(article).outcome == "held")
                let lock = try await lab.agreeOnLock(of: article, within: .promptly)
                #expect(lock.term == 1)
            }
        }
    }
}
