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
