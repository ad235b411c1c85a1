import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

@Suite struct LastAnnouncedTests {
    @Test("Subscribers are notified of each change once")
    func newsOnce() throws {
        let article = try ArticleID("front-page")
        let member = MemberID(.zero)
        var known = LastAnnounced()
        let waits = LastAnnounced.Place(member: member, asks: false)
        let asks = LastAnnounced.Place(member: member, asks: true)
        let lines = [[], [waits], [waits], [asks], []].map { known.setLine($0, for: article) }
        #expect(lines == [false, true, false, true, true])
        let trust = [true, false, false, true].map {
            known.setTrust(LastAnnounced.Trust(isTrusted: $0, exceptions: [])) != nil
        }
        #expect(trust == [false, true, false, true])
        let moves = [true, true, false, false].map {
            $0 ? known.markHere(member) : known.markGone(member)
        }
        #expect(moves == [true, false, true, false])
        #expect(known == LastAnnounced())
    }
}
