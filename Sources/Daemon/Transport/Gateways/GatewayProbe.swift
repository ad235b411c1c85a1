internal import Glibc
internal import NIOCore
public import NewsroomValues
internal import Synchronization

/// Identifies the network that this machine is on, and checks whether its gateway responds.
///
/// It works in the network namespace of the calling thread, and needs no privileges.
public final class GatewayProbe: Sendable {
    /// A gateway that has answered.
    public struct Answer: Equatable, Sendable {
        /// The network that the gateway identifies.
        public let network: LocalNetwork
        /// The age of the newest proof of reachability: an ICMP reply, measured from when its probe
        /// was sent, or the kernel's confirmation of the neighbour entry.
        public let age: Duration
    }

    /// The result of probing all gateways.
    public struct Survey: Sendable {
        /// The gateways that have answered.
        public let answers: [Answer]
        /// Whether a probe could not be sent.
        public let isBlocked: Bool
    }

    private let wanted: [String]
    private let history = Mutex(ProbeHistory())

    /// Creates a probe for the interfaces that a transport with the same `interfaces` uses.
    public init(interfaces: [String]) { wanted = interfaces }

    /// The names of the probed interfaces that currently have a carrier.
    public var interfaceNames: [String] { interfaces.filter { $0.reach < .noCarrier }.map(\.name) }

    /// Probes each default gateway, and blocks until all have answered or
    /// `TransportLimits.probeTimeout` expires.
    ///
    /// - Parameter meanwhile: Other work to run while the probes are in flight.
    public func survey(meanwhile: () -> Void = {}) -> Survey {
        let sent = SuspendingClock.now
        let deadline = ContinuousClock.now + TransportLimits.probeTimeout
        history.withLock { $0.recordSleep(slept: Self.timeAsleep, at: sent) }
        let probed = interfaces
        let probes = DefaultGateway.all(on: probed).map {
            ($0, ProbeDatagram.send(to: $0.address, on: $0.interface))
        }
        // Exclude the gateways that this machine cannot send to. The kernel would still confirm
        // them by ARP, which no IP firewall stops.
        let blocked = probes.filter { $0.1 == nil || !canMulticast(beside: $0.0, on: probed) }.map(
            \.0)
        meanwhile()
        let answered = probes.filter { $0.1?.isAnswered(by: deadline) == true }.map(\.0)
        // Read the gateways again: the machine may have lost its carrier, or slept, in the
        // meantime.
        let gateways = DefaultGateway.all(on: interfaces)
        let neighbours = Neighbour.all()
        let now = SuspendingClock.now
        return history.withLock { history in
            history.recordSleep(slept: Self.timeAsleep, at: now)
            var answers: [Answer] = []
            for gateway in gateways where !blocked.contains(gateway) {
                guard let entry = gateway.entry(among: neighbours) else { continue }
                let network = gateway.network(with: entry)
                // Report each network once: a laptop may be on the same network by cable and by
                // Wi-Fi.
                guard !answers.contains(where: { $0.network == network }) else { continue }
                let proof = history.record(
                    network, probedAt: sent, isAnswered: answered.contains(gateway),
                    confirmed: entry.confirmedAgo.map { now - $0 })
                if let proof { answers.append(Answer(network: network, age: now - proof)) }
            }
            return Survey(answers: answers, isBlocked: !blocked.isEmpty)
        }
    }

    /// Whether this machine may send multicast on a gateway's interface.
    ///
    /// A VPN's kill switch may allow packets to the gateway, but to no other host on its network.
    private func canMulticast(beside gateway: DefaultGateway, on probed: [NetworkInterface]) -> Bool
    {
        // Skip the test on a tunnel, which carries no multicast.
        if probed.contains(where: { $0.index == gateway.interface && NetworkMap.isTunnel($0) }) {
            return true
        }
        let isIPv4 = gateway.address.count == 4
        let group = isIPv4 ? TransportConfiguration.ipv4Group : TransportConfiguration.ipv6Group
        guard let (address, _) = NetworkMap.parse(group) else { return false }
        return ProbeDatagram.send(to: address, on: gateway.interface) != nil
    }

    /// Returns whether this machine can send to a peer, and to the gateways of the interface that
    /// leads there. It blocks only to resolve a host name.
    public func canSend(to peer: Endpoint) -> Bool {
        var resolved: String? {
            try? SocketAddress.makeAddressResolvingHost(peer.host, port: Int(peer.port)).ipAddress
        }
        guard
            let (address, zone) = NetworkMap.parse(peer.host) ?? resolved.flatMap(NetworkMap.parse),
            ProbeDatagram.send(to: address, on: zone) != nil
        else { return false }
        let route = KernelRoute.to(address, on: zone)
        return DefaultGateway.all(on: interfaces.filter { $0.index == route?.interface })
            .allSatisfy { ProbeDatagram.send(to: $0.address, on: $0.interface) != nil }
    }

    /// The networks whose gateways are in the neighbour table. Sends no packets.
    public var networks: [LocalNetwork] { networks(on: interfaces) }

    private func networks(on interfaces: [NetworkInterface]) -> [LocalNetwork] {
        let neighbours = Neighbour.all()
        return DefaultGateway.all(on: interfaces).compactMap { gateway in
            gateway.entry(among: neighbours).map(gateway.network)
        }
    }

    /// Returns the network on which this machine reaches a peer directly. Sends no packets.
    ///
    /// - Returns: Nil for a host name, an address of this machine, a peer behind a router or a
    ///   tunnel, or a network whose gateway is not in the neighbour table.
    public func network(of peer: Endpoint) -> LocalNetwork? {
        guard let (address, zone) = NetworkMap.parse(peer.host),
            let route = KernelRoute.to(address, on: zone), route.gateway == nil
        else { return nil }
        return networks(on: interfaces.filter { $0.index == route.interface }).first
    }

    private var interfaces: [NetworkInterface] {
        let usable = NetworkInterface.usable(
            of: (try? NetworkInterface.scan()) ?? [], wanted: wanted)
        return Array(usable.prefix(TransportLimits.interfaces))
    }

    /// The total time spent suspended since boot: `CLOCK_BOOTTIME` runs during sleep, and
    /// `CLOCK_MONOTONIC` does not.
    private static var timeAsleep: Duration {
        func read(_ clock: clockid_t) -> Duration {
            var time = timespec()
            clock_gettime(clock, &time)
            return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
        }
        return read(CLOCK_BOOTTIME) - read(CLOCK_MONOTONIC)
    }
}
