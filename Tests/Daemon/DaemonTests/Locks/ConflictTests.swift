import BylineClient
import TestSupport
import Testing

@Suite(.long) struct ConflictTests {
    @Test(arguments: [2, 3])
    func `one claim wins after a partition, and each loser is notified once`(sides: Int)
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        for machine in office.machines { await machine.stop() }
        await office.cut([grace], from: [ada, linus])
        if sides == 3 { await office.cut([ada], from: [linus]) }
        for machine in office.machines { try await machine.start() }
        let claimants = office.machines.prefix(sides)
        for machine in claimants { try await machine.hold("story") }
        await office.heal()
        try await office.agree()
        let winner = try #require(try await ada.holder(of: "story"))
        await office.advance(by: .seconds(3))
        try await office.agree(that: winner, holds: "story", within: .zero)
        for machine in claimants {
            #expect(machine.events(.lost).count == (machine.editor == winner ? 0 : 1))
            guard let loss = machine.events(.lost).first else { continue }
            #expect(loss.reason != nil && loss.by?.isSelf == false)
            // With three sides, a loser may first meet the other loser, and name her.
            #expect(sides == 3 || loss.by?.editor == winner)
        }
    }
}
