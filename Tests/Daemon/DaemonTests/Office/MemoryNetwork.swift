import Dispatch
import NIOCore
import NIOPosix
import Newsroom
import Replication

@testable import Node
@testable import Transport

/// A LAN without delay. Across a cut, datagrams are lost, and frames wait as they do in TCP.
///
/// All nodes share its loop, and its state is used only there.
final class MemoryNetwork: @unchecked Sendable {
    static let port: UInt16 = 7947

    let loop = MultiThreadedEventLoopGroup.singleton.next()
    /// Counts the packets, writes and verifications that are under way.
    let work = DispatchGroup()
    var cuts: Set<Set<String>> = []
    var unplugged: Set<String> = []
    var hasMulticast = true
    /// Whether new links can be made.
    var hasTCP = true
    /// The running daemons, by host.
    var ports: [String: MemoryTransport] = [:]
    fileprivate var lastLink: UInt64 = 0

    /// Changes the network, and delivers what can then pass.
    func change(_ body: @escaping @Sendable (MemoryNetwork) -> Void) async {
        try? await loop.submit { [self] in
            body(self)
            for port in ports.values { port.catchUp() }
        }.get()
    }

    func connects(_ one: String, _ other: String) -> Bool {
        unplugged.isDisjoint(with: [one, other]) && !cuts.contains([one, other])
    }

    func later(_ body: @escaping @Sendable () -> Void) {
        work.enter()
        loop.execute { [work] in
            body()
            work.leave()
        }
    }
}

/// One daemon's place on that network.
final class MemoryTransport: NodeTransport, NodeSurveyor, @unchecked Sendable {
    private struct Link {
        let peer: MemoryTransport
        var inbox: [TransportEvent] = []

    }

    let host: String
    let counters = TransportCounters()
    weak var node: NodeActor?
    private let member: MemberID
    private let network: MemoryNetwork
    private let router: NetworkID
    private var links: [LinkID: Link] = [:]
    private var held: Set<LinkID> = []

    init(host: String, member: MemberID, on network: MemoryNetwork) throws {
        self.host = host
        self.member = member
        self.network = network
        router = try NetworkID(
            subnet: Text("10.0.0.0/24", limit: 64), gateway: Text("02:00:00:00:00:01", limit: 64))
    }

    private var endpoint: Endpoint { Endpoint(host: host, port: MemoryNetwork.port) }
    private var isUp: Bool { network.ports[host] === self }

    /// The daemons that multicast reaches.
    private var neighbours: [MemoryTransport] {
        guard isUp, network.hasMulticast else { return [] }
        return network.ports.values.filter { $0 !== self && network.connects(host, $0.host) }.sorted
        { $0.host < $1.host }
    }

    /// Does what mDNS and TCP do after a change of the network.
    func catchUp() {
        let addresses = neighbours.map { DiscoveredAddress($0.endpoint, of: $0.member) }
        if !addresses.isEmpty { node?.assumeIsolated { $0.dispatch(.discovered(addresses)) } }
        links.keys.sorted().forEach(drain)
    }

    /// Closes the links, as the kernel does when a process ends.
    func disconnect() {
        guard isUp else { return }
        network.ports[host] = nil
        for link in links.keys.sorted() { close(link, reason: "ended") }
        for link in held { release(link, after: 0) }
    }

    private func deliver(_ event: TransportEvent) {
        network.later { [self] in if isUp { node?.assumeIsolated { $0.handle(event) } } }
    }

    private func enqueue(_ event: TransportEvent, on link: LinkID) {
        links[link]?.inbox.append(event)
        drain(link)
    }

    private func drain(_ id: LinkID) {
        network.later { [self] in
            while let link = links[id], !held.contains(id), network.connects(host, link.peer.host),
                let event = link.inbox.first
            {
                links[id]?.inbox.removeFirst()
                if case .linkDown = event { links[id] = nil }
                node?.assumeIsolated { $0.handle(event) }
            }
        }
    }

    // MARK: The transport

    func multicast(_ bytes: [UInt8]) {
        for peer in neighbours { peer.deliver(.datagram(bytes, from: endpoint)) }
    }

    func dial(_ target: Endpoint) {
        guard isUp, network.hasTCP, network.connects(host, target.host) else {
            return deliver(.dialFailed(target, .unreachable))
        }
        guard let peer = network.ports[target.host], peer !== self else {
            return deliver(.dialFailed(target, .refused))
        }
        network.lastLink += 1
        let id = LinkID(network.lastLink)
        links[id] = Link(peer: peer)
        peer.links[id] = Link(peer: self)
        enqueue(.linkUp(id, peer: peer.member, endpoint: target, dialled: true), on: id)
        peer.enqueue(.linkUp(id, peer: member, endpoint: endpoint, dialled: false), on: id)
    }

    func send(_ bytes: [UInt8], to link: LinkID) {
        links[link]?.peer.enqueue(.frame(link, bytes), on: link)
    }

    func hold(_ link: LinkID) {
        network.work.enter()
        held.insert(link)
    }

    func release(_ link: LinkID, after verifications: Int) {
        guard held.remove(link) != nil else { return }
        drain(link)
        network.work.leave()
    }

    func close(_ id: LinkID, reason: String) {
        guard let link = links.removeValue(forKey: id) else { return }
        link.peer.enqueue(.linkDown(id, reason: "closed by the peer", isClosedByPeer: true), on: id)
        deliver(.linkDown(id, reason: reason))
    }

    func update(members: Set<MemberID>) {}

    func checkNetwork() {}

    func stop() async { try? await network.loop.submit { self.disconnect() }.get() }

    // MARK: The surveyor

    var currentNetworks: [NetworkID] { network.unplugged.contains(host) ? [] : [router] }

    func survey(
        for members: [MemberID], of newsroom: NewsroomID,
        completion: @escaping @Sendable (NetworkSurvey) -> Void
    ) {
        completion(
            NetworkSurvey(
                gateways: currentNetworks.map { .init(network: $0, answeredAgo: .zero) },
                responders: neighbours.map(\.member).filter(members.contains)))
        // The node takes a survey two turns of the loop later.
        network.later { [network] in network.later {} }
    }

    func probePath(to peer: Endpoint, completion: @escaping @Sendable (Bool) -> Void) {
        completion(!currentNetworks.isEmpty)
    }

    func identify(_ peer: Endpoint, completion: @escaping @Sendable (NetworkID) -> Void) {
        currentNetworks.forEach(completion)
    }

    func locate(_ other: String, resolved: @escaping @Sendable (HostPlace) -> Void) -> HostPlace? {
        other == host ? .own : .onLink
    }
}
