import TestSupport
import Testing

extension LabSuite {
    /// Machines that start after a night on which all were off.
    @Suite struct Morning {
        private let editors = ["Ada", "Grace", "Linus"]

        /// Shuts down every machine, Ada's first.
        private func night(_ lab: Lab) async throws {
            for host in lab.hosts { try await host.shutDown() }
        }

        @Test("the first editor may save in the office, and not behind another router")
        func firstToArrive() async throws {
            try await Lab.withOffice(of: editors) { lab in
                let ada = lab[1]
                try await night(lab)
                // Without any capability, as under the systemd unit.
                ada.environment = ["setpriv", "--bounding-set=-all", "--no-new-privs"]
                try await ada.boot()
                #expect(try ada.claim("story").outcome == "held")
                try await ada.awaitCheck("story", "0 alone")
                #expect(try ada.status().connectivity == "alone")
                #expect(try ada.succeed().output.contains("alone"))

                try lab.carryAway(1)
                try await ada.awaitCheck("story", "6 cutOff", within: .promptly)
                try await ada.stop()
                try await ada.start()
                #expect(try ada.claim("essay").outcome == "held")
                try await ada.expectCheck("essay", toKeep: 6, for: .seconds(10))
                #expect(try ada.status().connectivity == "cutOff")

                try lab.carryToOffice(1)
                try await ada.awaitCheck("essay", "0 alone")
                try await lab[2].boot()
                try await ada.awaitCheck("essay", "0 connected")
            }
        }

        @Test("a silent router also identifies the office, but only with a cable")
        func silentRouter() async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"], isSilent: true) { lab in
                try await night(lab)
                try await lab[1].boot()
                #expect(try lab[1].claim("story").outcome == "held")
                try await lab[1].awaitCheck("story", "0 alone")

                try await lab[1].shutDown()
                try await lab[1].start()
                #expect(try lab[1].claim("essay").lock?.state == "unverified")
                try await lab[1].expectCheck("essay", toKeep: 6, for: .seconds(10))
            }
        }
    }
}
