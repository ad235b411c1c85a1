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

    /// Returns the number of checks in half a minute that permit a save, out of 150.
    private func permitsAfterGraceLeaves() -> Int {
        cluster.stop(1)
        cluster.run(.milliseconds(100))
        return (0..<150).count { _ in
            cluster.run(.milliseconds(200))
            return ada.maySave(article)
        }
    }

    @Test func `a remote colleague's goodbye permits no save until the colleague returns`() {
        startApart()
        #expect(permitsAfterGraceLeaves() == 0)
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
        #expect(permitsAfterGraceLeaves() == (trustsNetworks ? 150 : 0))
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
        #expect(permitsAfterGraceLeaves() == 0)
    }
}
