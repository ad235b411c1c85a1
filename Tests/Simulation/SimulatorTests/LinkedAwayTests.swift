import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Ada has a laptop and a desktop, which are linked. She writes an away note on the laptop.
@Suite struct LinkedAwayTests {
    private let cluster = Cluster.office(3)
    private var laptop: Node { cluster[0] }
    private var desktop: Node { cluster[1] }
    private var grace: Node { cluster[2] }

    init() throws {
        link(true)
        laptop.ask(.setAway(try Text("lunch", limit: 8)))
        cluster.run(.seconds(1))
    }

    private func link(_ isOwn: Bool) {
        laptop.ask(.vouch(desktop.member, isOwn: isOwn))
        desktop.ask(.vouch(laptop.member, isOwn: isOwn))
        cluster.run(.seconds(1))
    }

    /// The notes that Grace sees for the laptop and the desktop.
    private var notes: [String?] {
        cluster.run(.seconds(1))
        return [laptop, desktop].map { grace.state.locking.away(of: $0.member)?.note.description }
    }

    @Test func `the newest note counts for both machines`() throws {
        #expect(notes == ["lunch", "lunch"])
        desktop.ask(.setAway(try Text("court", limit: 8)))
        #expect(notes == ["court", "court"])
    }

    @Test(arguments: [true, false])
    func `a clearing or a claim on the other machine ends the note for good`(claims: Bool) throws {
        if claims { desktop.claim(try ArticleID("budget")) } else { desktop.ask(.setAway(nil)) }
        #expect(notes == [nil, nil])
        link(false)
        #expect(notes == [nil, nil])
    }

    @Test func `a clearing outlasts a restart while the laptop is off`() {
        cluster.goHome(0)
        desktop.ask(.setAway(nil))
        cluster.run(.seconds(1))
        cluster.goHome(1)
        cluster.arrive(1)
        cluster.arrive(0)
        cluster.run(.seconds(10))
        #expect(notes == [nil, nil])
    }
}
