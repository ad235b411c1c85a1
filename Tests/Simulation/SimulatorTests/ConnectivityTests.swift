import Newsroom
import Testing

@testable import Simulator

@Suite struct ConnectivityTests {
    private let hosts: [Host]
    private var connectivity = Connectivity()

    init() {
        let simulation = Simulation(Options(seed: 1))
        simulation.found(members: 3)
        hosts = simulation.hosts
        connectivity.grow(to: 3)
    }

    @Test mutating func `a one-way cut stops datagrams in that direction, and streams in both`() {
        connectivity.cut(from: 0, to: 1)
        #expect(!connectivity.carriesDatagrams(from: hosts[0], to: hosts[1]))
        #expect(connectivity.carriesDatagrams(from: hosts[1], to: hosts[0]))
        #expect(!connectivity.carriesStreams(hosts[0], hosts[1]))
        #expect(!connectivity.carriesStreams(hosts[1], hosts[0]))
        #expect(connectivity.carriesStreams(hosts[0], hosts[2]))
    }

    @Test mutating func `datagrams and streams can be cut independently`() {
        connectivity.cut(from: 0, to: 1, datagrams: true, streams: false)
        connectivity.cut(from: 1, to: 2, datagrams: false, streams: true)
        #expect(!connectivity.carriesDatagrams(from: hosts[0], to: hosts[1]))
        #expect(connectivity.carriesStreams(hosts[0], hosts[1]))
        #expect(connectivity.carriesDatagrams(from: hosts[1], to: hosts[2]))
        #expect(!connectivity.carriesStreams(hosts[1], hosts[2]))
    }

    @Test
    mutating func `a cut path carries datagrams again once it is restored or the network heals`() {
        connectivity.cut(from: 0, to: 1)
        connectivity.cut(from: 2, to: 1)
        connectivity.restore(from: 0, to: 1)
        #expect(connectivity.carriesDatagrams(from: hosts[0], to: hosts[1]))
        #expect(!connectivity.carriesDatagrams(from: hosts[2], to: hosts[1]))
        connectivity.heal()
        #expect(
            connectivity.carriesDatagrams(from: hosts[2], to: hosts[1]) && !connectivity.isAnyCut)
    }

    @Test func `nothing reaches a machine that is asleep or off`() {
        hosts[0].isAsleep = true
        hosts[1].isOn = false
        #expect(!connectivity.carriesDatagrams(from: hosts[2], to: hosts[0]))
        #expect(!connectivity.carriesDatagrams(from: hosts[0], to: hosts[2]))
        #expect(!connectivity.carriesStreams(hosts[2], hosts[1]))
    }

    @Test mutating func `the network counts as stable four seconds after its last change`() {
        connectivity.lastChange = Instant(microseconds: 1_000_000)
        #expect(!connectivity.isStable(Instant(microseconds: 5_000_000)))
        #expect(connectivity.isStable(Instant(microseconds: 5_000_001)))
    }
}
