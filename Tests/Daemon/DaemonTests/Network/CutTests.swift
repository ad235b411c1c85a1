import BylineClient
import TestSupport
import Testing

@Suite(.long) struct CutTests {
    private let office: TestOffice
    private let ada, grace, linus: TestDaemon

    init() async throws {
        office = try await TestOffice("Ada", "Grace", "Linus")
        ada = office.ada
        grace = office.grace
        linus = office.linus
    }

    @Test func `an unplugged machine is cut off, appears gone, and later catches up`() async throws
    {
        try await ada.hold("story")
        await ada.unplug()
        await office.advance(by: .seconds(7))
        #expect(try await office.values(on: [grace, linus]) { try await $0.sees(ada) } == [.gone])
        #expect(try await ada.status.cutOff)
        try await grace.hold("essay")
        #expect(try await ada.lock(of: "essay") == nil)
        await ada.plugIn()
        try await office.agree()
        #expect(try await ada.holder(of: "essay") == "Grace")
        #expect(try await linus.holder(of: "story") == "Ada")
    }

    @Test func `without multicast, claims reach everybody within two seconds`() async throws {
        await office.setMulticast(false)
        for pause in [0, 7] {
            try await office.advance(by: .seconds(pause), while: "nobody is gone") {
                try await office.values {
                    try await $0.client.presence().count { $0.state == .gone }
                } == [0]
            }
            for machine in office.machines {
                let article = try await machine.hold("\(machine.device) \(pause)").article
                let lock = try await office.agree(
                    that: machine.editor, holds: article, within: .seconds(2))
                #expect(lock.term == 1)
            }
        }
    }
}
