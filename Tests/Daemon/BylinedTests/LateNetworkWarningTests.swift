import Newsroom
import Replication
import Testing

@testable import NewsroomAPI
@testable import Simulator

@Suite struct LateNetworkWarningTests {
    @Test func `a daemon whose network comes 8 s after its start syncs without a warning`() throws {
        var options = Options(seed: 1, policy: .advisory, faults: .none)
        options.knowsAddresses = true
        let simulation = Simulation(options)
        simulation.found(members: 2)
        simulation.run(.seconds(10))
        let laptop = simulation.hosts[0]
        simulation.cutPower(laptop)
        simulation.delayNetwork(of: laptop, by: .seconds(8))
        simulation.start(laptop)
        simulation.run(.milliseconds(7_900))
        var states: [ConnectivityState] = []
        for _ in 0..<3_000 {
            simulation.run(.milliseconds(1))
            let state = try #require(laptop.process?.state)
            try #require(Views(state: state).connectivityWarning == nil)
            if states.last != state.peers.connectivity { states.append(state.peers.connectivity) }
        }
        #expect(states == [.cutOff(.listening), .cutOff(.syncing), .connected])
    }
}
