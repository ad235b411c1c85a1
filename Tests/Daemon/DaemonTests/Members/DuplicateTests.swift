import BylineClient
import TestSupport
import Testing

@Suite(.long) struct DuplicateTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    /// Copies Grace's home, and lets her daemon continue.
    private func copyOfGrace() async throws -> TestDaemon {
        await grace.stop()
        let copy = try office.duplicate(grace)
        try await grace.start()
        try await office.agree()
        return copy
    }

    @Test func `a copied home does not affect colleagues, and every machine warns of it`()
        async throws
    {
        let copy = try await copyOfGrace()
        let lock = try await grace.hold("story")
        try await linus.perform(.wait, "story")
        let earlier = ada.events.count
        try await copy.start()
        await office.advance(by: .seconds(8))
        for machine in office.machines {
            #expect(try await machine.byline("status").contains(/the same key|the key of Grace/))
            #expect(try await machine.check(under: lock) != .current)
        }
        try await linus.byline("status", saying: grace.host, copy.host)
        for machine in [grace, copy] {
            try await machine.byline("claim other", exits: 1, saying: "join again")
        }
        #expect(try await ada.notices.map(\.name) == [.cloned], "she is an admin")
        #expect(try await linus.notices.isEmpty)
        await office.advance(by: .seconds(12))
        #expect(try await ada.line(for: "story") == ["Linus"])
        #expect(try await ada.lock(of: "story")?.claim == lock.claim)
        let names = Set(ada.events.dropFirst(earlier).map(\.name))
        #expect(names.isDisjoint(with: [.released, .claimed, .offered, .orphaned]))
        await copy.stop()
        try await office.advance(until: "Grace may save again", within: .seconds(25)) {
            try await office.values { try await $0.check(under: lock) } == [.current]
        }
        try await grace.hold("other")
    }

    @Test func `after a rekey, the editor continues with a new key, and the old is refused`()
        async throws
    {
        let copy = try await copyOfGrace()
        try await grace.byline("claim story --reserve")
        try await copy.start()
        try await office.advance(until: "Ada hears of the copy", within: .seconds(8)) {
            try await ada.warns("the key of Grace")
        }
        try await ada.byline(
            "rekey Grace", exits: 1, saying: "reserved again on the new machine: story")
        let output = try await ada.byline("rekey Grace --yes --reason copied")
        for machine in [grace, copy] {
            try await office.advance(until: "\(machine.device) is told", within: .seconds(5)) {
                try await machine.warns("Ada on host-1 gave you a new key and revoked the old one")
            }
            try await machine.byline("claim story", exits: 1)
        }
        let words = output.split(whereSeparator: \.isWhitespace)
        let fresh = try await office.join("Grace", code: String(try #require(words.last)))
        try await office.advance(until: "she has her article again", within: .seconds(15)) {
            try await ada.lock(of: "story")?.holder.device == fresh.device
        }
        #expect(try await fresh.lock(of: "story")?.holder.isSelf == true)
        #expect(try await ada.status.members == 3)
    }
}
