import Replication
import Testing

@testable import Newsroom
@testable import NewsroomPeers
@testable import NewsroomValues

@Suite("When the peers are scanned") struct PeerWatchTests {
    private let member = MemberID(.zero)

    private func at(_ milliseconds: Int64) -> Moment { Moment(milliseconds: milliseconds) }

    /// Returns a watch with one present member, whose scans are not due until 1,000 ms.
    private func barrier() -> PeerWatch {
        var watch = PeerWatch()
        watch.update(member) { $0.status = .here }
        for walk in PeerWatch.Scan.allCases { watch.postponeScan(walk, until: at(1_000)) }
        return watch
    }

    @Test("After a check of the peers finds nothing to do, the next waits for its deadline")
    func walksRest() {
        let watch = barrier()
        for walk in PeerWatch.Scan.allCases {
            #expect(!watch.isDue(walk, at: at(999)))
            #expect(watch.isDue(walk, at: at(1_000)))
        }
    }

    @Test("Peers are scanned again after a change of state, but not after an ordinary beacon")
    func changesEndTheRest() {
        let changes: [(inout Peer) -> Void] = [
            { $0.status = .quiet }, { $0.goneSince = Moment(milliseconds: 1) },
            { $0.isDown = true }, { $0.isSuspect = true },
            { $0.unproven = Instance(start: .zero, nonce: 1) },
            { $0.behindSince = Moment(milliseconds: 1) },
            { $0.feed.asked = Moment(milliseconds: 1) },
            { $0.feed.probed = Moment(milliseconds: 1) },
        ]
        for (index, change) in changes.enumerated() {
            var watch = barrier()
            watch.update(member, change)
            for walk in PeerWatch.Scan.allCases {
                #expect(watch.isDue(walk, at: at(0)), "change \(index)")
            }
        }
        var watch = barrier()
        watch.update(member) { peer in
            peer.heard = Moment(milliseconds: 1)
            peer.counter += 1
            peer.feed.heardByMulticast = Moment(milliseconds: 1)
        }
        for walk in PeerWatch.Scan.allCases { #expect(!watch.isDue(walk, at: at(0))) }
    }
}
