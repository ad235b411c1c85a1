import BylineClient
import TestSupport
import Testing

@Suite(.long) struct MemberTests {
    @Test func `a removed machine is notified, and loses its locks, links and group key`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus", "Joan")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        let joan = office.joan
        try await grace.hold("budget")
        await joan.stop()
        try await ada.byline("remove Grace", exits: 1, saying: "released immediately: budget")
        #expect(try await ada.status.members == 4)
        try await ada.byline("remove Grace --yes --reason stolen")
        for machine in [ada, linus] {
            #expect(try await machine.lock(of: "budget") == nil)
            #expect(try await machine.status.members == 3)
        }
        try await office.advance(until: "nobody keeps a link to her", within: .seconds(4)) {
            try await grace.status.counters["links"] == 0
        }
        let said = "Ada on host-1 removed you from the newsroom, saying \"stolen\""
        #expect(try await grace.notices.map(\.text).contains(said))
        #expect(grace.events(.lost).map(\.reason) == [.removed])
        #expect(ada.events(.removed).map { [$0.member?.editor, $0.why] } == [["Grace", "stolen"]])
        try await grace.byline("claim other", exits: 1, saying: "removed")
        try await grace.byline("status", saying: said)
        try await office.advance(until: "the others use a new key", within: .seconds(10)) {
            try await grace.status.counters["drop.wire.otherKey", default: 0] > 0
        }
        #expect(try await linus.claim("budget").outcome == .held)
        try await joan.start()
        try await office.advance(until: "Joan has caught up", within: .seconds(10)) {
            try await (joan.holder(of: "budget"), joan.sees(ada)) == ("Linus", .here)
        }
        #expect(try await joan.status.members == 3)
        try await joan.byline("remove Grace --yes", exits: 1, saying: "was removed")
    }

    @Test func `a promoted admin can invite, and other members are told which admin to ask`()
        async throws
    {
        let office = try await TestOffice("Ada", "Sam", "Sam")
        let ada = office.ada
        let sam = office.sam
        try await sam.byline("remove host-3 --yes", exits: 1, saying: "ask Ada on host-1")
        try await ada.byline("promote Sam --yes", exits: 64, saying: "one of host-2, host-3")
        try await sam.byline("invite", exits: 1)
        try await ada.byline("promote host-2 --yes")
        let notices = try await sam.json("notices", as: [Event].self)
        #expect(notices.map(\.text) == ["Ada on host-1 made you an admin"])
        #expect(try await sam.notices.isEmpty)
        try await sam.byline("invite")
        try await sam.byline("remove Ada --yes", exits: 1, saying: "before you")
        try await sam.byline("remove host-2 --yes", exits: 1, saying: "cannot remove yourself")
    }

    @Test func `the recovery code appoints a new admin when the founder's machine is lost`()
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        await ada.crash()
        let code = office.recoveryCode
        try await grace.byline(
            "recover --yes <<< '\(code.dropLast())2a'", exits: 64, saying: "letters")
        try await grace.byline("invite", exits: 1)
        try await grace.byline("recover --yes <<< '\(code)'")
        #expect(try await linus.byline("members").matches(of: /Grace.*admin/).count == 1)
        try await grace.byline("remove Ada --yes --reason lost")
        try await grace.byline("invite")
        try await ada.start()
        try await office.advance(until: "the lost machine is told", within: .seconds(10)) {
            try await ada.warns("Grace on host-2 removed you")
        }
    }

    @Test func `an editor changes her names, and leaves`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        let ada = office.ada
        let grace = office.grace
        try await grace.byline("rename 'Grace Hopper' --device laptop")
        #expect(ada.events.map(\.text).contains("Grace on host-2 is now Grace Hopper on laptop"))
        try await ada.byline("leave --yes", exits: 1, saying: "you are an admin")
        try await grace.hold("budget")
        try await grace.byline("leave --yes")
        try await grace.byline("leave --yes", exits: 1, saying: "no longer a member")
        #expect(try await ada.status.members == 1)
        #expect(try await ada.lock(of: "budget") == nil)
        #expect(ada.events(.left).count == 1)
        try await grace.byline("claim budget", exits: 1)
    }

    @Test func `any member can admit a newcomer, who stays a member after the code expires`()
        async throws
    {
        let office = try await TestOffice("Ada")
        let ada = office.ada
        let code = try await ada.json("invite --expires 12s", as: Invitation.self).code
        let grace = try await office.join("Grace")
        try await office.agree()
        await ada.stop()
        let linus = try await office.join("Linus", code: code)
        await office.advance(by: .seconds(13))
        #expect(try await [grace.sees(linus), linus.sees(grace)] == [.here, .here])
        await grace.stop()
        try await ada.start()
        try await office.advance(until: "Ada accepts Linus", within: .seconds(5)) {
            try await [ada.sees(linus), linus.sees(ada)] == [.here, .here]
        }
        try await ada.hold("story")
        try await office.agree(that: "Ada", holds: "story")
    }
}
