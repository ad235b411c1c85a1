internal import CAvahi
internal import Glibc

/// Queries the LAN for the daemons that are running now. A browser's cache cannot answer that,
/// because it keeps a machine's records for more than an hour after the machine is switched off.
///
/// The query is sent in two forms, because each fails on some networks. A one-shot query (RFC 6762,
/// section 5.1) is answered by unicast, which client isolation and firewalls drop. An ordinary
/// query is answered by multicast, which Wi-Fi loses more often.
public enum FreshQuery {
    /// Returns the `memberTags` whose services answer. Blocks for `DiscoveryLimits.queryTime`, and
    /// works in the network namespace of the calling thread. Anyone on the LAN can forge an answer.
    ///
    /// If none answers, it queries a third time, which takes `DiscoveryLimits.queryRepeat` longer.
    /// Avahi can suppress two multicast answers in a row, and the office would then seem empty.
    ///
    /// - Parameter interfaces: The interfaces to query. Each uses IPv4, or IPv6 if it has no IPv4
    ///   address.
    public static func responders(among memberTags: [String], on interfaces: [String]) -> [String] {
        guard !memberTags.isEmpty else { return [] }
        let wanted = Set(memberTags.map(InstanceNames.prefix(memberTag:)))
        var answered: Set<String> = []
        let isUnanswered = { answered.isEmpty }
        ask(on: interfaces, againIf: isUnanswered) { datagram, _ in
            let instances = DNSMessage.instances(in: datagram.message)
            answered.formUnion(
                instances.map(InstanceNames.prefix(ofInstance:)).filter(wanted.contains))
        }
        return memberTags.filter { answered.contains(InstanceNames.prefix(memberTag: $0)) }
    }

    /// Returns the daemons of all newsrooms that answer, including those on this machine. It blocks
    /// for `DiscoveryLimits.queryTime`.
    public static func sightings(on interfaces: [String]) -> Set<QueryAnswer> {
        var answers: Set<QueryAnswer> = []
        ask(on: interfaces, againIf: nil) { datagram, socket in
            let response = DNSMessage.response(datagram.message)
            // A reflector repeats the answers of another network under its own address.
            let addresses = response.addresses.filter { $0.count == datagram.address.count }
            guard addresses.isEmpty || addresses.contains(datagram.address) else { return }
            for instance in response.instances where answers.count < DiscoveryLimits.services {
                answers.insert(
                    QueryAnswer(
                        prefix: InstanceNames.prefix(ofInstance: instance), host: datagram.host,
                        port: response.ports[instance], isUnicast: !socket.joinsGroup))
            }
        }
        return answers
    }

    private static func ask(
        on interfaces: [String], againIf isUnanswered: (() -> Bool)?,
        _ received: (QuerySocket.Datagram, QuerySocket) -> Void
    ) {
        let sources = interfaces.compactMap { name in
            LocalAddress.current(on: [name]).min { $0.bytes.count < $1.bytes.count }
        }
        let ordinary = sources.compactMap { QuerySocket(from: $0, joinsGroup: true) }
        let all = ordinary + sources.compactMap { QuerySocket(from: $0, joinsGroup: false) }
        guard !all.isEmpty else { return }
        let rest = DiscoveryLimits.queryTime - DiscoveryLimits.queryRepeat
        for (senders, time) in [(all, DiscoveryLimits.queryRepeat), (ordinary, rest)] {
            for socket in senders { socket.send(DNSMessage.query) }
            receive(on: all, until: .now + time, received)
        }
        if isUnanswered?() == true {
            let pause = DiscoveryLimits.queryRepeat - rest
            receive(on: all, until: .now + pause, received)
            for socket in ordinary { socket.send(DNSMessage.query) }
            receive(on: all, until: .now + rest, received)
        }
        // A busy machine may not have read the answers that came in time.
        for socket in all {
            for _ in 0..<DiscoveryLimits.services {
                guard let datagram = socket.receive() else { break }
                received(datagram, socket)
            }
        }
    }

    private static func receive(
        on sockets: [QuerySocket], until deadline: ContinuousClock.Instant,
        _ received: (QuerySocket.Datagram, QuerySocket) -> Void
    ) {
        var requests = sockets.map { pollfd(fd: $0.descriptor, events: Int16(POLLIN), revents: 0) }
        while case let left = (deadline - .now) / .milliseconds(1), left > 0 {
            guard poll(&requests, nfds_t(requests.count), CInt(left.rounded(.up))) > 0 else {
                continue
            }
            for (socket, request) in zip(sockets, requests) where request.revents != 0 {
                if let datagram = socket.receive() { received(datagram, socket) }
            }
        }
    }
}
