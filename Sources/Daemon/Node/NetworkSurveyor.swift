internal import Discovery
internal import Dispatch
public import Logging
public import Newsroom
public import Replication
internal import Synchronization
internal import Transport
internal import Wire

/// Answers the core's questions about the local network. The probes block, so they run on threads
/// of their own, and so do the completion handlers.
public final class NetworkSurveyor: NodeSurveyor {
    private let probe: GatewayProbe
    private let usesMDNS: Bool
    private let logger: Logger
    /// Concurrent, so that no survey waits for another.
    private let queue = DispatchQueue(label: "byline.survey", attributes: .concurrent)
    private let lastIdentified = Mutex<LocalNetwork?>(nil)

    /// Creates a surveyor for the interfaces that a transport with the same `interfaces` uses.
    public init(interfaces: [String], usesMDNS: Bool, logger: Logger) {
        probe = GatewayProbe(interfaces: interfaces)
        self.usesMDNS = usesMDNS
        self.logger = logger
    }

    /// Probes the gateways, and asks mDNS which of `members` answer.
    public func survey(
        for members: [MemberID], of newsroom: NewsroomID,
        completion: @escaping @Sendable (NetworkSurvey) -> Void
    ) {
        queue.async { [self] in
            var responders: [MemberID] = []
            let survey = probe.survey { responders = query(members, of: newsroom) }
            logger.debug(
                "surveyed the network",
                metadata: ["gateways": "\(survey)", "responders": "\(responders)"])
            let gateways = survey.answers.compactMap { answer in
                let age = Span.milliseconds(Int64(answer.age / .milliseconds(1)))
                return NetworkID(answer.network).map {
                    NetworkSurvey.Gateway(network: $0, answeredAgo: age)
                }
            }
            completion(
                NetworkSurvey(
                    gateways: gateways, responders: responders, isBlocked: survey.isBlocked))
        }
    }

    /// Tests whether this machine can send to `peer`.
    public func probePath(to peer: Endpoint, completion: @escaping @Sendable (Bool) -> Void) {
        queue.async { [self] in completion(probe.canSend(to: peer)) }
    }

    /// The networks that this machine is on.
    public var currentNetworks: [NetworkID] { probe.networks.compactMap(NetworkID.init) }

    /// Calls `completion` if this machine shares a network with `peer`.
    public func identify(_ peer: Endpoint, completion: @escaping @Sendable (NetworkID) -> Void) {
        queue.async { [self] in
            guard let network = probe.network(of: peer), let id = NetworkID(network) else { return }
            completion(id)
            guard lastIdentified.withLock({ exchange(&$0, with: network) }) != network else {
                return
            }
            logger.info(
                "a colleague is on this network",
                metadata: ["subnet": "\(network.subnet)", "gateway": "\(network.gateway)"])
        }
    }

    /// Returns where a host is, or passes that to `resolved` if `host` is a name.
    public func locate(_ host: String, resolved: @escaping @Sendable (HostPlace) -> Void)
        -> HostPlace?
    {
        guard HostPlace.isName(host) else { return HostPlace(ofAddress: host) }
        queue.async { HostPlace(ofName: host).map(resolved) }
        return nil
    }

    private func query(_ members: [MemberID], of newsroom: NewsroomID) -> [MemberID] {
        guard usesMDNS else { return [] }
        let tags = members.map { "\(MemberTag($0, in: newsroom))" }
        let answered = Set(FreshQuery.responders(among: tags, on: probe.interfaceNames))
        return zip(members, tags).filter { answered.contains($1) }.map(\.0)
    }
}
