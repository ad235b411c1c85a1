import BylineClient
import TestSupport
import Testing
import Vocabulary

extension TestDaemon {
    fileprivate func voters() async throws -> [String] {
        try await client.members().filter { $0.votes == true }.map(\.editor).sorted()
    }
}

@Suite(.long) struct VoterTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus", policy: .quorum)
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    @Test func `a minority gains no majority by admitting members, who vote after healing`()
        async throws
    {
        let joan = try office.addMachine("Joan")
        let mary = try office.addMachine("Mary")
        await office.cut([ada, joan, mary], from: [grace, linus])
        for machine in [joan, mary] {
            try await machine.join(with: ada.client.invite().code)
            try await machine.start()
        }
        #expect(try await joan.claim("story").outcome == .pending)
        await office.advance(by: .seconds(6))
        #expect(
            try await office.values(on: [ada, joan, mary]) { try await $0.status.members } == [5])
        #expect(try await joan.lock(of: "story")?.state == .pending)
        try await grace.hold("story")
        #expect(try await ada.voters() == ["Ada", "Grace", "Linus"])
        try await joan.byline("status", saying: "2 of the 3 voters must agree, and 1 is here")
        await office.heal()
        try await office.advance(until: "all five vote", within: .seconds(20)) {
            try await office.values { try await $0.voters().count } == [5]
        }
        #expect(try await !joan.warns("is not a voter yet"))
        try await office.agree(that: "Grace", holds: "story")
    }

    @Test func `the recovery code unblocks claims after a majority is permanently lost`()
        async throws
    {
        for machine in [ada, linus] { await machine.crash() }
        try await grace.byline("recover --yes <<< '\(office.recoveryCode)'")
        try await grace.byline("remove Ada --yes")
        try await grace.byline(
            "remove Linus", exits: 1, saying: "not be a majority of the 3 voters")
        try await grace.byline("remove Linus --yes")
        try await grace.claim("story")
        await office.advance(by: .seconds(1))
        #expect(try await grace.lock(of: "story")?.state == .pending)
        try await grace.byline("recover --yes <<< '\(office.recoveryCode)'")
        #expect(try await grace.voters() == ["Grace"])
        try await grace.hold("story")
    }

    @Test func `a change of the members that would block claims warns first`() async throws {
        let joan = try await office.join("Joan")
        try await office.advance(until: "all four vote", within: .seconds(10)) {
            try await office.values { try await $0.voters().count } == [4]
        }
        try await ada.byline("remove Linus", exits: 1, saying: "would then be 2 of 3")
        await joan.stop()
        let warning = "all new claims will block until Joan on host-4 is back"
        try await ada.byline("remove Linus", exits: 1, saying: warning)
        try await ada.byline("rekey Linus", exits: 1, saying: warning)
        try await linus.byline("leave", exits: 1, saying: warning)
        try await ada.byline("remove Joan", exits: 1, saying: "would then be 2 of 3")
        try await ada.byline("remove Linus --yes", saying: warning)
        try await ada.claim("story")
        await office.advance(by: .seconds(2))
        #expect(try await ada.lock(of: "story")?.state == .pending)
        try await joan.start()
        try await office.advance(until: "the claim is certified", within: .seconds(30)) {
            try await ada.lock(of: "story")?.state == .held
        }
    }
}
