import Replication
import Testing

@testable import Newsroom
@testable import NewsroomPeers
@testable import NewsroomValues

@Suite("Two machines with one key") struct DuplicateWatchTests {
    private let start = Moment(milliseconds: 0)
    private let own = Instance(start: LamportStamp(clamping: 5), nonce: 1)

    private func run(_ stamp: UInt64) -> Instance {
        Instance(start: LamportStamp(clamping: stamp), nonce: 2)
    }

    /// Returns a beacon of the other machine, which has this rank and knows of this machine.
    private func beacon(of run: Instance, rank: UInt64) -> Beacon {
        Beacon(
            member: MemberID(.zero), instance: run, counter: 1, lamport: run.start, version: .zero,
            digestHint: 0, port: 0, isGoodbye: false, echoes: [],
            duplicate: DuplicateIdentityReport(
                run: own, rank: self.run(rank), isAlive: true, host: nil),
            wall: .unknown, activity: nil, statement: SignedStatement(content: [], signature: []))
    }

    /// Returns a watch whose daemon has rank 8 and has seen a later instance.
    private func met() -> DuplicateWatch {
        var watch = DuplicateWatch()
        var clock = LamportClock(restartingFrom: LamportStamp(clamping: 7))
        watch.begin(own)
        watch.takeRank(own, &clock)
        #expect(watch.meet(own, at: start) == false, "its own run is no other's")
        #expect(watch.meet(run(9), at: start) == true)
        #expect(watch.meet(run(9), at: start) == false)
        return watch
    }

    private func hear(_ rank: UInt64, in watch: inout DuplicateWatch) -> Bool {
        watch.hear(
            beacon(of: run(9), rank: rank), signedAfter: start, host: nil,
            goneAfter: NewsroomLimits.goneAfter, at: start)
    }

    @Test("Of two machines with one key, the lower-ranked one acts for the member")
    func theLowerRankSpeaks() {
        for (rank, isSilent) in [(UInt64(1), true), (1_000, false)] {
            var watch = met()
            #expect(hear(rank, in: &watch) == true)
            #expect(hear(rank, in: &watch) == false, "that it is alive is news once")
            #expect(watch.isSilent == isSilent)
            #expect(watch.startRenewal(of: own, answerTime: .seconds(2), at: start) != isSilent)
        }
    }

    @Test(
        "A daemon waits for a possible duplicate's answer before superseding it, and between tries")
    func anOldRunIsOutlived() {
        var watch = met()
        let answerTime = Span.seconds(2)
        func renews(at moment: Moment) -> Bool {
            watch.startRenewal(of: own, answerTime: answerTime, at: moment)
        }
        #expect(!renews(at: start))
        #expect(renews(at: start + answerTime))
        #expect(!renews(at: start + answerTime))
        #expect(renews(at: start + answerTime + NewsroomLimits.renewalPause))
    }

    @Test("A duplicate is gone only after a silence that is long enough to orphan a lock")
    func anotherMachineIsGoneLate() {
        var watch = met()
        func isOver(after silence: Span) -> Bool {
            watch.hasDuplicateEnded(
                listeningSince: start, goneAfter: NewsroomLimits.goneAfter, at: start + silence)
        }
        #expect(isOver(after: .seconds(6)))
        #expect(hear(1, in: &watch) == true)
        #expect(!isOver(after: .seconds(20)))
        #expect(isOver(after: .seconds(21)))
        watch.markDuplicateGone(answerTime: .seconds(2), at: start + .seconds(21))
        #expect(!watch.isSilent)
        #expect(
            watch.startRenewal(of: own, answerTime: .seconds(2), at: start + .seconds(21)) == true)
    }
}
