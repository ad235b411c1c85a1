import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Ada reaches Grace through a tunnel, without a hub. Once Grace has shut down, Ada's daemon would
/// not notice that the tunnel fails.
@Suite(.long) struct RemoteDeparturesTests {
    private let article: ArticleID
    private let cluster = Cluster(2, isStarted: false)
    private var ada: Node { cluster[0] }

    init() throws {
        article = try ArticleID("front-page")
        cluster.simulation.hasRouters = true
    }

    private func separate() {
        cluster.connect(sites: [[0], [1]], tunnels: [(0, 1)])
        cluster.simulation.connectivity.move(0, behind: "home")
    }

    private func startApart() {
        separate()
        (0...1).forEach(cluster.start)
        cluster.run(.seconds(10))
        ada.claim(article)
        #expect(ada.maySave(article))
    }

    /// Returns whether Ada may save, every 200 ms for half a minute. A machine counts as connected
    /// for 5 s after it was last heard, which is well within the grace period of its locks.
    private func permitsAfterGraceLeaves() -> [Bool] {
        cluster.stop(1)
        return (0..<150).map { _ in
            cluster.run(.milliseconds(200))
            return ada.maySave(article)
        }
    }

    @Test func `a remote colleague's goodbye permits no save until the colleague returns`() {
        startApart()
        #expect(!permitsAfterGraceLeaves().dropFirst(26).contains(true))
        cluster.start(1)
        cluster.run(.seconds(10))
        #expect(ada.maySave(article))
    }

    @Test(arguments: [true, false])
    func `on a known network it causes no break, unless the user has set alone = false`(
        trustsNetworks: Bool
    ) throws {
        ada.host.trustsKnownNetworks = trustsNetworks
        startApart()
        ada.ask(.setNetwork(try #require(cluster.simulation.network(of: ada.host)), isKnown: true))
        let permits = permitsAfterGraceLeaves().dropFirst(trustsNetworks ? 0 : 26)
        #expect(permits.allSatisfy { $0 == trustsNetworks })
    }

    @Test func `meeting a colleague on an earlier network does not count`() {
        (0...1).forEach(cluster.start)
        cluster.run(.seconds(10))
        ada.claim(article)
        separate()
        cluster.run(.seconds(1))
        ada.dispatch(.hostLocated(cluster[1].host.endpoint.host, .remote))
        ada.dispatch(.networkChanged)
        cluster.run(.seconds(20))
        #expect(ada.maySave(article))
        #expect(!permitsAfterGraceLeaves().dropFirst(26).contains(true))
    }
}
