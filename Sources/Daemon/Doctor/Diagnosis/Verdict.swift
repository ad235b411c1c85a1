internal import BylineClient
internal import Transport

/// The one explanation of the evidence about a machine, if this machine's firewall is open.
enum Verdict: Equatable {
    /// It is on this LAN, and its TCP port answers. Multicast and mDNS are judged separately.
    case reachable
    /// It runs, but the LAN says nothing about it: it is at another site or on this machine, has
    /// just started, or shares its key.
    case notJudged
    /// It is switched off, asleep or elsewhere, or its daemon is stopped.
    case absent
    /// Something answers at its last address, but no daemon is heard.
    case silent
    /// The daemon is configured not to use its LAN.
    case onUnusedLAN
    case diverted
    /// Its firewall drops TCP or, if that works, the beacons' UDP port.
    case firewall
    case isolated
    /// This machine's packets do not reach it.
    case deaf
    /// Its packets do not reach this machine.
    case mute
}

extension Machine {
    /// Whether its beacons arrive by multicast.
    var isHeard: Bool { sendsBeacons || isHere && inbound?.via == .multicast }

    /// Whether multicast shows that it is on this LAN now. Its address alone does not: a home
    /// network may use the office's subnet, and a colleague may have taken her laptop home.
    var isOnLAN: Bool {
        isHeard || mdns != .missing || isHere && (outbound?.via == .multicast || isHeardNearby)
    }

    /// Whether unicast passes in both directions, on some port.
    var passesUnicast: Bool {
        [.open, .refused].contains(tcp) || udp == .refused || mdns == .unicast
            || neighbour == .answers
            // Without a neighbour entry, "unreachable" comes from this machine's own kernel.
            || neighbour == .answeredEarlier && [tcp, udp].contains(.unreachable)
    }

    /// Whether it reports that this machine's multicast does not arrive.
    var missesMulticast: Bool { outbound.map { $0.via != .multicast } ?? false }

    func verdict(in seen: Observations) -> Verdict {
        // Without a local daemon or multicast, an open port is the only sign of a member.
        let runs = isOnLAN || isHere || seen.view == nil && tcp == .open
        if route == .own || isDuplicated || isArriving { return runs ? .notJudged : .absent }
        if case .remote = route { return runs ? .notJudged : .absent }
        if let network, !seen.settings.uses(network.interface) {
            return isHere ? .notJudged : runs ? .onUnusedLAN : .absent
        }
        if case .diverted = route {
            let isServed = [.open, .refused].contains(tcp)
            guard isOnLAN else { return runs ? .notJudged : isServed ? .absent : .diverted }
            return isServed ? .reachable : .diverted
        }
        guard runs else { return tcp != .refused && passesUnicast ? .silent : .absent }
        guard isOnLAN || tcp == .open else { return .notJudged }
        return verdictOnLAN
    }

    private var verdictOnLAN: Verdict {
        if tcp == .open {
            return missesMulticast && [.silent, .unreachable].contains(udp) ? .firewall : .reachable
        }
        // The daemon may listen on another port than the one that was tried.
        if tcp == .refused && !isPortCurrent { return .notJudged }
        if passesUnicast { return .firewall }
        if !isHeard && mdns == .missing && outbound?.via == .multicast { return .mute }
        guard tcp != nil else { return .notJudged }
        guard isHeard else { return .isolated }
        // Its mDNS answer proves less than its report, because anybody's query may have caused it.
        if missesMulticast || outbound == nil && mdns == .missing && neighbour == .unanswered {
            return .deaf
        }
        return neighbour == .unanswered ? .isolated : .firewall
    }
}
