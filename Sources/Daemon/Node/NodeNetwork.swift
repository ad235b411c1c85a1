public import Newsroom
public import Replication
public import Transport

/// Carries a node's datagrams and frames. See `NetworkTransport` for the rules of each call.
public protocol NodeTransport: Sendable {
    /// The counts of sent, received and dropped traffic.
    var counters: TransportCounters { get }
    /// Sends a datagram to all.
    func multicast(_ bytes: [UInt8])
    /// Opens a link.
    func dial(_ endpoint: Endpoint)
    func send(_ bytes: [UInt8], to link: LinkID)
    /// Pauses a link's events.
    func hold(_ link: LinkID)
    /// Resumes a link's events.
    func release(_ link: LinkID, after verifications: Int)
    func close(_ link: LinkID, reason: String)
    /// Tells members from strangers.
    func update(members: Set<MemberID>)
    /// Checks whether the machine is on another network.
    func checkNetwork()
    /// Closes everything.
    func stop() async
}

extension NetworkTransport: NodeTransport {}

/// Answers the core's questions about the local network. It may answer on any thread.
public protocol NodeSurveyor: Sendable {
    /// The networks that this machine is on.
    var currentNetworks: [NetworkID] { get }
    /// Probes the gateways, and asks which of `members` answer.
    func survey(
        for members: [MemberID], of newsroom: NewsroomID,
        completion: @escaping @Sendable (NetworkSurvey) -> Void)
    /// Tests whether this machine can send to `peer`.
    func probePath(to peer: Endpoint, completion: @escaping @Sendable (Bool) -> Void)
    /// Calls `completion` if this machine shares a network with `peer`.
    func identify(_ peer: Endpoint, completion: @escaping @Sendable (NetworkID) -> Void)
    /// Returns where a host is; nil if no route leads there. For a host name it returns nil, and
    /// calls `resolved` later.
    func locate(_ host: String, resolved: @escaping @Sendable (HostPlace) -> Void) -> HostPlace?
}
