import BylineClient
import TestSupport
import Testing

/// What the commands say when a reservation cannot keep its usual promise.
@Suite(.long, .timeLimit(.minutes(3))) struct ReservationCommandTests {
    @Test func `the last editor in the office is warned that no colleague knows`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        let heard = try await ada.json("claim derby --reserve")
        #expect(heard.warning == nil && heard.text.contains("It stays yours"))
        await grace.shutDown()
        await ada.world.advance(by: .seconds(10))
        let reserved = try await ada.json("claim ferry --reserve")
        #expect(reserved.warning?.contains("somebody may claim ferry first") == true)
        #expect(!reserved.text.contains("stays yours"))
        #expect(reserved.editorText?.contains("No colleague knows of this yet") == true)
        #expect(try await ada.json("claim derby").warning == nil)
        let released = try await ada.command("release", "derby")
        #expect(released.status == 0 && released.errors.contains("still find derby reserved"))
        #expect(try await ada.json("claim budget").warning == nil)
        #expect(try await ada.json("release budget").warning == nil)
    }

    @Test func `a guest is warned if only the hosting machine is left`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        let mia = try await office.join("Mia", asGuestOf: office.ada)
        await office.advance(by: .seconds(6))
        #expect(try await mia.json("claim derby --reserve").warning == nil)
        await office.grace.shutDown()
        await office.advance(by: .seconds(10))
        #expect(try await mia.json("claim ferry --reserve").warning != nil)
    }

    @Test func `a release warns although an offline colleague is still in line`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.byline("claim derby --reserve")
        try await grace.byline("ask derby")
        await grace.shutDown()
        await ada.world.advance(by: .seconds(1))
        let released = try await ada.json("release derby")
        #expect(released.warning?.contains("still find derby reserved") == true)
    }

    @Test func `on a full disk, taking a reservation back gets the same error`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.byline("claim derby --reserve")
        try await grace.byline("take derby --yes")
        await ada.world.advance(by: .seconds(1))
        await ada.setDisk(.full)
        try await ada.byline("undo derby", exits: 1, saying: "only until a restart")
    }

    @Test func `an assigned story leaves a notice although an agent was waiting`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        let ada = office.machines[0]
        let grace = office.machines[1]
        try await ada.byline("claim derby --reserve")
        let agent = grace.spawn("claim", "derby", "--wait", "--agent", "linter")
        try await office.advance(until: "the agent waits") {
            try await ada.lock(of: "derby")?.line.isEmpty == false
        }
        try await ada.byline("give derby Grace")
        await ada.world.advance(by: .seconds(1))
        _ = try await agent.result(interrupting: true)
        try await grace.byline("notices", saying: "stays reserved")
    }

    @Test func `the only editor of a newsroom is not warned`() async throws {
        let office = try await TestOffice("Ada")
        #expect(try await office.ada.json("claim derby --reserve").warning == nil)
        #expect(try await office.ada.json("release derby").warning == nil)
    }

    @Test func `on a full disk, only a reservation fails`() async throws {
        let (ada, _) = try await TestOffice.pair()
        await ada.setDisk(.full)
        try await ada.byline("claim derby --reserve", exits: 1, saying: "only until a restart")
        try await ada.byline("claim budget")
    }

    @Test func `the recipient of an assigned story is told that it is reserved`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.byline("claim derby --reserve")
        try await ada.byline("give derby Grace")
        await ada.world.advance(by: .seconds(1))
        try await grace.byline("notices", saying: "stays reserved")
    }
}
