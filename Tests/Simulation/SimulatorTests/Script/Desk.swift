import Newsroom
import Replication

@testable import Simulator

/// Ada's desk, at which a second daemon may run, and an office with Cy, Dee and a hub.
final class Desk {
    enum Site: CaseIterable {
        case office
        /// A known network that reaches the hub through a tunnel.
        case branch
        /// The same on an unknown network.
        case home
    }

    enum Companion: CaseIterable { case linkedLaptop, namesake, secondUser }

    static let cy = 0
    static let hub = 1
    static let dee = 2
    static let ada = 3
    static let companion = 4
    private static let newsroom = TestNewsroom(members: 5, policy: .advisory, hub: hub)
    private static let withNamesake = TestNewsroom(
        members: 5, policy: .advisory, hub: hub, namesakes: [companion: ada])

    let cluster: Cluster
    let site: Site
    private(set) var isCut = false

    init(at site: Site, beside companion: Companion?, seed: UInt64 = 1) {
        self.site = site
        cluster = Cluster(
            5, founded: companion == .namesake ? Self.withNamesake : Self.newsroom, seed: seed,
            isStarted: false, knowsAddresses: false)
        cluster.simulation.hasRouters = true
        for index in [Self.ada, Self.companion] {
            cluster[index].host.configuredPeers = [cluster[Self.hub].host.endpoint]
        }
        if companion == .secondUser { cluster[Self.companion].host.machine = Self.ada }
        setCut(false)
        (0..<(companion == nil ? 4 : 5)).forEach(cluster.start)
        cluster.run(.seconds(10))
        if companion == .linkedLaptop {
            ada.ask(.vouch(cluster[Self.companion].member, isOwn: true))
            cluster[Self.companion].ask(.vouch(ada.member, isOwn: true))
        }
        if site == .branch, let network = cluster.simulation.network(of: ada.host) {
            ada.ask(.setNetwork(network, isKnown: true))
        }
        cluster.run(.seconds(5))
    }

    var ada: Node { cluster[Self.ada] }

    var connectivity: ConnectivityState { ada.state.peers.connectivity }

    /// Cuts or restores the tunnel or, in the office, the cable behind the desk's switch.
    func setCut(_ isCut: Bool) {
        self.isCut = isCut
        let desk = [Self.ada, Self.companion]
        let office = [Self.cy, Self.hub, Self.dee]
        let isApart = isCut || site != .office
        cluster.connect(
            sites: isApart ? [desk, office] : [desk + office],
            tunnels: isCut ? [] : desk.map { ($0, Self.hub) })
        for index in desk where isApart {
            cluster.simulation.connectivity.move(
                index, behind: site == .office ? "none" : "\(site)")
        }
    }

    /// Runs for half a minute, and returns whether Ada was cut off at any moment of it.
    @discardableResult
    func watch() -> Bool {
        (0..<150).count { _ in
            cluster.run(.milliseconds(200))
            return connectivity.cutOffReason != nil
        } > 0
    }

    func restartAda() {
        cluster.goHome(Self.ada)
        cluster.start(Self.ada)
    }
}
