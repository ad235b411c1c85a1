import Testing

@testable import Transport

@Suite struct ProbeHistoryTests {
    private var history = ProbeHistory()
    private let start = SuspendingClock.now

    /// Records a probe, and returns the proof's time. All times are seconds after the start.
    private mutating func probe(
        at time: Int, answered: Bool = false, confirmed: Int?, gateway: String = "a"
    ) -> Int? {
        history.record(
            LocalNetwork(subnet: "10.0.0.0/24", gateway: gateway), probedAt: start + .seconds(time),
            isAnswered: answered, confirmed: confirmed.map { start + .seconds($0) }
        ).map { Int(($0 - start).components.seconds) }
    }

    @Test mutating func `a gateway that ignores probes counts as seen when ARP last confirmed it`()
    {
        for time in 10...20 { #expect(probe(at: time, confirmed: 3) == 3) }
        #expect(probe(at: 21, confirmed: nil) == nil)
    }

    @Test
    mutating func
        `a router that used to answer is no longer reported after three unanswered probes`()
    {
        #expect(probe(at: 10, answered: true, confirmed: 3) == 10)
        #expect([12, 14, 16, 18].map { probe(at: $0, confirmed: 3) } == [10, 10, nil, nil])
        #expect(probe(at: 19, confirmed: 3, gateway: "b") == 3)
        #expect(probe(at: 20, answered: true, confirmed: 3) == 20)
    }

    @Test
    mutating func `a router that stops answering probes is reported again once ARP confirms it`() {
        #expect(probe(at: 10, answered: true, confirmed: 3) == 10)
        #expect([12, 14, 16].map { probe(at: $0, confirmed: 11) } == [11, 11, nil])
        #expect([18, 20, 22, 24].map { probe(at: $0, confirmed: 17) } == [17, 17, 17, 17])
    }

    @Test mutating func `a gateway's answers from before the machine slept are ignored`() {
        history.recordSleep(slept: .seconds(5), at: start)
        #expect(probe(at: 10, answered: true, confirmed: 9) == 10)
        history.recordSleep(slept: .seconds(3_600), at: start + .seconds(12))
        #expect(probe(at: 12, confirmed: 9) == nil)
        #expect(probe(at: 14, confirmed: 13) == 13)
    }
}
