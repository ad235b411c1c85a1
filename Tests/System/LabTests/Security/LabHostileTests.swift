import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Hostile {
        private static let seed = 4711

        @Test("datagrams of random bytes are dropped and counted")
        func noise() async throws {
            try await expectUnshaken(by: "noise", countedAtLeast: 100)
        }

        @Test("truncated, altered and repeated packets are dropped and counted")
        func alteredPackets() async throws {
            try await expectUnshaken(by: "altered_packets", countedAtLeast: 100)
        }

        @Test("TCP clients that send garbage are disconnected, and the newsroom keeps working")
        func nonsenseOverTCP() async throws {
            try await expectUnshaken(by: "nonsense_over_tcp", countedAtLeast: 0)
        }

        /// Runs a non-member's attack from host 3 against the newsroom on hosts 1 and 2.
        private func expectUnshaken(by attack: String, countedAtLeast drops: UInt64) async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                let before = try lab[1].status()
                try lab[3].attack(attack, "\(Self.seed)", lab[1].address, lab[2].address)
                let after = try lab[1].status()
                #expect(after.stateDigest == before.stateDigest)
                #expect(try lab[2].status().stateDigest == before.stateDigest)
                #expect(after.drops >= before.drops + drops, "seed \(Self.seed)")
                try await expectAtWork(lab)
            }
        }

        @Test("knowing the newsroom's id and an editor's public key is not enough to change state")
        func forgery() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                let before = try lab[1].status()
                let ada = try lab[1].memberID()
                try lab[3].attack("forge", before.newsroom, ada, lab[1].address, lab[2].address)
                try lab[3].attack("guess", before.newsroom, lab[1].address)
                for host in lab.hosts.prefix(2) {
                    let after = try host.status()
                    #expect(after.stateDigest == before.stateDigest)
                    #expect(after.members == 2 && after.drops > 0, "\(after)")
                }
                try await expectAtWork(lab)
            }
        }

        @Test("a flood of links and facts from non-members blocks neither members nor joins")
        func flood() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await foundOnTwo(lab)
                let flood = try lab[3].begin(
                    "flood", try lab[1].status().newsroom, lab[1].address)
                defer {
                    flood.send(SIGTERM)
                    flood.wait()
                }
                try await eventually("strangers are turned away", within: .seconds(10)) {
                    let counters = try lab[1].status().counters
                    return ["tooManyStrangers", "tooManyHandshakes"].contains {
                        counters["drop.transport.\($0)"] ?? 0 > 4
                    }
                }
                try await expectAtWork(lab)
                try await expectRoomForNewcomer(lab)
            }
        }

        @Test("hundreds of fake mDNS services block neither members nor joins")
        func madeUpServices() async throws {
            try await Lab.with(hosts: 4) { lab in
                try await foundOnTwo(lab)
                // The last two addresses are unused. The first is reachable, but its port is
                // closed.
                try lab[3].attack(
                    "announce", try lab[1].status().newsroom, lab[3].address, "10.77.0.99",
                    "192.0.2.7")
                try await eventually("few are taken in", within: .seconds(5)) {
                    try lab[1].status().counters["drop.hintCap"] ?? 0 > 0
                }
                try await expectAtWork(lab)
                try await expectRoomForNewcomer(lab)
            }
        }

        private func expectRoomForNewcomer(_ lab: Lab) async throws {
            let code = try lab[1].succeed("invite").lastWord
            try lab[4].succeed("join", code, "--name", "Linus")
            try await lab[4].start()
            try await eventually("the newcomer is in", within: .seconds(15)) {
                try lab[4].sees("Ada") == "here" && lab[1].sees("Linus") == "here"
            }
        }

        @Test("replayed packets restore neither a departed colleague nor a released lock")
        func replay() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                let recording = try await Recording(on: lab[3])
                #expect(try lab[2].claim("brief").outcome == "held")
                try await eventually("Ada sees it", within: .promptly) {
                    try lab[1].lock("brief") != nil
                }
                let heard = try lab[1].status().counters["received.multicast.packets"] ?? 0
                try await eventually("some beacons are on record", within: .seconds(5)) {
                    try lab[1].status().counters["received.multicast.packets"] ?? 0 > heard + 4
                }
                #expect(try lab[2].release("brief").outcome == "released")
                try await lab[2].stop()
                _ = try recording.end()
                // The second replay goes to a restarted daemon, which remembers no packets.
                for isRestarted in [false, true] {
                    if isRestarted {
                        try await lab[1].stop()
                        try await lab[1].start()
                    }
                    let before = try lab[1].status().counters["received.multicast.packets"] ?? 0
                    try lab[3].attack("replay", recording.file.path, lab[2].address)
                    try await eventually("the packets arrive", within: .promptly) {
                        try lab[1].status().counters["received.multicast.packets"] ?? 0 > before + 2
                    }
                    #expect(try lab[1].sees("Grace") == "gone")
                    #expect(try lab[1].locks().map(\.article) == ["kept"])
                }
            }
        }

        @Test("many silent connections do not block a colleague, even without multicast")
        func crowd() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                try lab.run("multicast", "off")
                let crowd = try lab[3].begin("crowd", "12", lab[1].address, lab[2].address)
                try await lab[2].stop()
                try await eventually("the crowd is there", within: .seconds(5)) {
                    try lab[1].status().drops > 100
                }
                try await lab[2].start()
                try await eventually("Grace is back", within: .seconds(10)) {
                    try lab[1].sees("Grace") == "here" && lab[2].sees("Ada") == "here"
                }
                #expect(crowd.isRunning, "it was gone before Grace came")
                crowd.send(SIGTERM)
                crowd.wait()
                try await expectAtWork(lab)
            }
        }

        @Test("datagrams with a wrong checksum harm no daemon")
        func checksums() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                try lab[3].attack("spoil_checksums")
                try await expectAtWork(lab)
            }
        }

        @Test("the packets of another newsroom on the same LAN change nothing")
        func anotherNewsroom() async throws {
            try await Lab.with(hosts: 3) { lab in
                try await foundOnTwo(lab)
                let before = try lab[1].status()
                try lab[3].succeed("init", "The Other Paper", "--name", "Mallory")
                try await lab[3].start("--peer", "\(lab[1].address):\(before.port)")
                #expect(
                    try lab[3].claim("kept").outcome == "held", "it is another newsroom's article")
                try await steadily("neither sees the other", for: .seconds(3)) {
                    try lab[3].status().peers == 0 && lab[1].status().peers == 1
                        && lab[1].status().stateDigest == before.stateDigest
                }
                #expect(try lab[1].sees("Mallory") == nil)
                #expect(try lab[1].status().drops > before.drops)
                try await expectAtWork(lab)
            }
        }

        /// Creates a newsroom of Ada and Grace on hosts 1 and 2, in which Ada holds "kept".
        private func foundOnTwo(_ lab: Lab) async throws {
            try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
            try await lab[1].start()
            let code = try lab[1].succeed("invite").lastWord
            try lab[2].succeed("join", code, "--name", "Grace")
            try await lab[2].start()
            #expect(try lab[1].claim("kept").outcome == "held")
            try await eventually("both have settled", within: .seconds(5)) {
                let lock = try lab[2].lock("kept")
                let own = try lab[1].lock("kept")?.seenBy
                return try lock?.established == true && own != nil && own?.count == own?.of
                    && lab[1].status().stateDigest == lab[2].status().stateDigest
            }
        }

        private func expectAtWork(_ lab: Lab) async throws {
            let asked = ContinuousClock.now
            #expect(try lab[2].claim("next").outcome == "held")
            #expect(ContinuousClock.now - asked < .seconds(5), "most of it is the command's start")
            for article in ["kept", "next"] {
                try await eventually("both see \(article)", within: .promptly) {
                    let holders = try lab.hosts.prefix(2).compactMap {
                        try $0.lock(article)?.holder
                    }
                    return holders.count == 2 && holders[0].member == holders[1].member
                }
            }
            #expect(try lab[2].sees("Ada") == "here")
            #expect(lab[1].isUnharmed && lab[2].isUnharmed)
        }
    }
}
