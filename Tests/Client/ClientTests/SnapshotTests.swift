import APITestSupport
import BylineClient
import Testing

@Suite struct SnapshotTests {
    /// A stream repeats unseen losses, so that of an earlier claim must not remove a new one.
    @Test(arguments: [("7-ada", false), ("3-ada", true)])
    func `a loss ends only the pending claim that it names`(notice: String, stays: Bool) {
        let pending = Lock(
            article: "budget", desk: nil, title: nil, state: .pending, holder: Sample.ada, term: 1,
            token: 7, claim: "7-ada", since: Sample.noon, note: nil, established: false,
            seenBy: SeenBy(count: 1, of: 3), activity: nil, lastActive: nil, lastRevision: nil,
            line: [])
        var snapshot = Snapshot(
            Event(.snapshot, "") {
                $0.presence = [Presence(Sample.ada, state: .here, editing: [], lastHeard: nil)]
                $0.locks = [pending]
            })
        snapshot.follow(Sample.lost("budget", .outvoted, notice))
        #expect(snapshot.isClaiming("budget") == stays)
    }
}
