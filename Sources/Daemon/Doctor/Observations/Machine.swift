internal import BylineClient
internal import Newsroom
internal import Transport

/// The evidence about one other daemon.
struct Machine {
    enum MDNSAnswer: Comparable {
        case missing, multicast, unicast
    }

    /// Whether the machine answers ARP.
    enum Neighbour {
        case answers
        /// It answered within the last minute, which may have been before the fault began.
        case answeredEarlier
        case unanswered
    }

    /// Such as "Grace on host-2".
    var name: String
    /// The member's id; nil before this machine has joined.
    var member: String?

    // What the doctor found itself.
    var address: Endpoint?
    /// Whether the daemon has just announced the port of `address`.
    var isPortCurrent = false
    var route: NetworkMap.Route?
    var tcp: PortProbe.Outcome?
    var udp: PortProbe.Outcome?
    var neighbour = Neighbour.unanswered
    var sendsBeacons = false
    var mdns = MDNSAnswer.missing

    // What the local daemon reports.
    var isHere = false
    /// How this machine hears the member.
    var inbound: MemberPath?
    /// How the member hears this machine.
    var outbound: MemberPath?
    var isHeardNearby = false
    /// Whether the daemon first heard the member while the doctor ran, so that paths still form.
    var isArriving = false
    var isDuplicated = false
    var isUnsynced = false

    /// The LAN whose subnet contains the machine's address.
    var network: NetworkMap.Network? {
        switch route {
        case .direct(let network), .diverted(let network, _): network
        case .own, .remote, nil: nil
        }
    }

    /// The name, with the address if the name lacks it.
    var label: String {
        guard member != nil, let address else { return name }
        return "\(name) (\(address.host))"
    }
}
