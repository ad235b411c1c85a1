import BylineClient
import TestSupport
import Testing

/// Membership converges after a partition in which the sides made conflicting changes.
@Suite(.long) struct RosterTests {
    @Test func `a code used on both sides of a partition admits one member, with warnings`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace")
        let ada = office.ada
        let grace = office.grace
        let code = try await ada.client.invite().code
        try await office.agree()
        let linus = try office.addMachine("Linus")
        let mallory = try office.addMachine("Mallory")
        await office.cut([ada, linus], from: [grace, mallory])
        for machine in [mallory, linus] {
            try await machine.join(with: code)
            try await machine.start()
        }
        try await office.advance(until: "each is in on one side", within: .seconds(10)) {
            try await [ada.sees(linus), grace.sees(mallory)] == [.here, .here]
        }
        await office.heal()
        try await office.advance(until: "Linus, whom Ada admitted, stays", within: .seconds(30)) {
            try await [grace.sees(linus), grace.sees(mallory)] == [.here, nil]
        }
        try await office.advance(until: "Ada is warned", within: .seconds(10)) {
            try await ada.warns("used by more machines than it allows")
        }
        try await office.advance(until: "Mallory is told", within: .seconds(10)) {
            try await mallory.warns("used its invite code first")
        }
        #expect(
            try await office.values(on: [ada, grace, linus]) { try await $0.status.members } == [3])
        try await mallory.byline("claim story", exits: 1)
    }

    @Test func `of two admins who removed each other, the one with the recovery code stays`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        await office.cut([ada, linus], from: [grace])
        try await office.advance(until: "Grace is cut off", within: .seconds(15)) {
            try await grace.status.cutOff
        }
        try await ada.byline("remove Grace --yes")
        try await grace.byline("recover --yes <<< '\(office.recoveryCode)'")
        try await grace.byline("remove Ada --yes")
        await office.heal()
        try await office.advance(until: "Linus continues with Grace", within: .seconds(40)) {
            try await [linus.sees(grace), grace.sees(linus), linus.sees(ada)] == [
                .here, .here, nil,
            ]
        }
        try await office.advance(until: "Ada is told", within: .seconds(40)) {
            try await ada.warns("Grace on host-2 removed you")
        }
        try await linus.hold("story")
        try await office.advance(until: "Grace sees his claim", within: .seconds(4)) {
            try await grace.holder(of: "story") == "Linus"
        }
    }
}
