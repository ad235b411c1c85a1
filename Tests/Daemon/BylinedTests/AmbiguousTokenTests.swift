import BylineClient
import Newsroom
import Replication
import Testing

@testable import NewsroomAPI
@testable import Simulator

@Suite struct AmbiguousTokenTests {
    @Test func `a token shared by two claims is a bad request that names both holders`() throws {
        let article = try ArticleID("budget")
        var options = Options(seed: 1, policy: .quorum, faults: .none)
        options.knowsAddresses = true
        let simulation = Simulation(options)
        simulation.found(members: 3)
        simulation.run(.seconds(10))
        for other in [0, 2] {
            simulation.connectivity.cut(from: 1, to: other)
            simulation.connectivity.cut(from: other, to: 1)
        }
        simulation.connectivityChanged()
        // Neither receives the other's claim, so their clocks produce the same token.
        let tokens = try simulation.hosts[1...2].map { host in
            simulation.ask(.claim(article, ClaimDetails(), offline: false), host)
            return try #require(
                host.process?.state.locking.claims.pending(of: article).first?.claim.id.lamport)
        }
        try #require(tokens[0] == tokens[1])
        simulation.run(.seconds(1))
        simulation.connectivity.heal()
        simulation.connectivityChanged()
        simulation.run(.seconds(10))
        #expect(simulation.hosts.map(\.heldClaims.count) == [0, 0, 1])
        // The loser may have retried with another token. Her own daemon still knows the first.
        let views = Views(state: try #require(simulation.hosts[1].process?.state))
        let error = try #require(throws: APIError.self) {
            try views.verdict(on: article, token: tokens[0], revision: nil).get()
        }
        #expect(error.status == 400 && error.field == "claim")
        #expect(["by you and Editor 2", "--claim"].allSatisfy { error.message.contains($0) })
    }
}
