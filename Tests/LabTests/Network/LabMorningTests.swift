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

        @Test("a silent router also identifies the office, unless the setting alone is false")
        func silentRouter() async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"], isSilent: true) { lab in
                try await night(lab)
                try await lab[1].boot()
                #expect(try lab[1].claim("story").outcome == "held")
                try await lab[1].awaitCheck("story", "0 alone")

                try await lab[1].shutDown()
                lab[1].environment = ["BYLINE_ALONE=false"]
                try await lab[1].boot()
                #expect(try lab[1].claim("essay").outcome == "held")
                try await lab[1].expectCheck("essay", toKeep: 6, for: .seconds(10))
            }
        }

        @Test("a daemon that starts without a cable never permits a save of a colleague's article")
        func noCable() async throws {
            try await Lab.withOffice(of: editors) { lab in
                try await lab[1].shutDown()
                #expect(try lab[2].claim("story").outcome == "held")
                try await lab[1].start()
                #expect(try lab[1].claim("story").lock?.state == "unverified")
                try await lab[1].expectCheck("story", toKeep: 6, for: .seconds(10))
                #expect(try lab[2].checkSave("story").summary == "0 connected")
            }
        }

        @Test("a revision saved while this machine was off is accepted with a warning")
        func missedSave() async throws {
            try await Lab.withOffice(of: ["Ada", "Grace"]) { lab in
                let (ada, grace) = (lab[1], lab[2])
                for (host, revision) in [(ada, "40"), (ada, "41"), (grace, "42")] {
                    if host === grace { try await ada.shutDown() }
                    try host.succeed("claim", "story")
                    try host.succeed("release", "story", "--revision", revision)
                }
                try await grace.shutDown()
                try await ada.boot()
                try ada.succeed("claim", "story", "--revision", "42")
                try await ada.awaitCheck("story", "0 alone")
                let newer = try ada.checkSave("story", "--revision", "42")
                #expect(newer.summary == "0 alone" && newer.answer.warning?.contains("42") == true)
                #expect(
                    try ada.checkSave("story", "--revision", "40").answer.outcome == "staleCopy")

                try await grace.boot()
                try await ada.awaitCheck("story", "0 connected")
                try await lab.agree(within: .seconds(5))
                let confirmed = try ada.checkSave("story", "--revision", "42")
                #expect(confirmed.status == 0 && confirmed.answer.warning == nil, "\(confirmed)")
            }
        }

        @Test("revisions, holders and last-seen times survive a shutdown of all machines")
        func remembered() async throws {
            try await Lab.withOffice(of: editors) { lab in
                for (host, revision) in [(lab[1], "41"), (lab[2], "42")] {
                    try host.succeed("claim", "story")
                    try host.succeed("release", "story", "--revision", revision)
                    try await lab.agree(within: .seconds(5))
                }
                try lab[2].succeed("claim", "essay")
                _ = try await lab.agreeOnLock(of: "essay", within: .seconds(5))
                try await night(lab)

                try await lab[1].boot()
                #expect(try lab[1].lock("essay")?.holder.editor == "Grace")
                let who = try lab[1].succeed("who").output
                #expect(who.contains("Grace") && !who.contains("never"), "\(who)")
                try lab[1].succeed("claim", "story")
                // Alone, then with Linus, and then Grace is back from her day off.
                for arrival in [nil, lab[3], lab[2]] {
                    try await arrival?.boot()
                    if arrival === lab[2] { try await lab.meet() }
                    try await lab[1].awaitCheck("story", arrival == nil ? "0 alone" : "0 connected")
                    let stale = try lab[1].checkSave("story", "--revision", "41")
                    #expect(stale.status != 0 && stale.answer.outcome == "staleCopy", "\(stale)")
                    let last = try lab[1].checkSave("story", "--revision", "42")
                    #expect(last.status == 0 && last.answer.warning == nil, "\(last)")
                }
            }
        }
    }
}
