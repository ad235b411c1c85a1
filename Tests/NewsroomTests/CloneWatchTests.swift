import Replication
import Testing

@testable import Newsroom

@Suite("Two machines with one key") struct CloneWatchTests {
    private let start = Moment(milliseconds: 0)
    private let own = Instance(start: LamportStamp(clamping: 5), nonce: 1)

    private func run(_ stamp: UInt64) -> Instance {
        Instance(start: LamportStamp(clamping: stamp), nonce: 2)
    }

    /// What the other machine says that has this rank, and knows of this one.
    private func beacon(of run: Instance, rank: UInt64) -> Beacon {
        Beacon(
            member: MemberID(.zero), instance: run, counter: 1, lamport: run.start, version: .zero,
            digestHint: 0, port: 0, isGoodbye: false, echoes: [],
            twin: DuplicateIdentityReport(run: own, rank: self.run(rank), isAlive: true, host: nil),
            wall: .unknown, activity: nil, statement: SignedStatement(content: [], signature: []))
    }

    /// A watch whose daemon has the rank 8, and has met a later run.
    private func met() -> CloneWatch {
        var watch = CloneWatch()
        var clock = LamportClock(restartingFrom: LamportStamp(clamping: 7))
        watch.begin(own)
        watch.takeRank(own, &clock)
        #expect(watch.meet(own, at: start) == false, "its own run is no other's")
        #expect(watch.meet(run(9), at: start) == true)
        #expect(watch.meet(run(9), at: start) == false)
        return watch
    }

    private func hear(_ rank: UInt64, in watch: inout CloneWatch) -> Bool {
        watch.hear(
            beacon(of: run(9), rank: rank), signedAfter: start, host: nil,
            goneAfter: NewsroomLimits.goneAfter, at: start)
    }

    @Test("The machine of the lower rank speaks: it goes on above the other's run")
    func theLowerRankSpeaks() {
        for (rank, isYielding) in [(UInt64(1), true), (1_000, false)] {
            var watch = met()
            #expect(hear(rank, in: &watch) == true)
            #expect(hear(rank, in: &watch) == false, "that it is alive is news once")
            #expect(watch.isYielding == isYielding)
            #expect(watch.startRenewal(of: own, answerTime: .seconds(2), at: start) != isYielding)
        }
    }

    @Test("An old run has time to answer; then this daemon goes on above it, at most now and then")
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

    @Test("Another machine is over only after a silence that makes a lock an orphan")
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
        #expect(!watch.isYielding)
        #expect(
            watch.startRenewal(of: own, answerTime: .seconds(2), at: start + .seconds(21)) == true)
    }
}
