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
    /// A reflector answers for the machines behind it with a bare PTR record, whether or not they
    /// still run. Their SRV records are then requested. The reflector keeps those for at most two
    /// minutes, so a machine that has vanished behind it still counts for that long.
    ///
    /// - Parameter interfaces: The interfaces to query. Each uses IPv4, or IPv6 if it has no IPv4
    ///   address.
    public static func responders(among memberTags: [String], on interfaces: [String]) -> [String] {
        guard !memberTags.isEmpty else { return [] }
        let wanted = Set(memberTags.map(InstanceNames.prefix(memberTag:)))
        var answered: Set<String> = []
        var followUps = 0
        let isUnanswered = { answered.isEmpty }
        ask(on: interfaces, againIf: isUnanswered) { datagram, socket in
            let response = DNSMessage.response(datagram.message)
            let instances = response.runningInstances(isUnicast: !socket.joinsGroup)
            for bare in response.instances where !instances.contains(bare) {
                let prefix = InstanceNames.prefix(ofInstance: bare)
                guard wanted.contains(prefix), !answered.contains(prefix),
                    followUps < DiscoveryLimits.followUpQueries
                else { continue }
                followUps += 1
                socket.send(DNSMessage.query(forInstance: bare))
            }
            answered.formUnion(
                instances.map(InstanceNames.prefix(ofInstance:)).filter(wanted.contains))
        }
        return memberTags.filter { answered.contains(InstanceNames.prefix(memberTag: $0)) }
    }

    /// Returns the daemons of all newsrooms that answer, including those on this machine. It blocks
    /// for `DiscoveryLimits.queryTime`.
    ///
    /// - Returns: also every host that has named a daemon. One without an answer of its own is a
    ///   reflector.
    public static func sightings(on interfaces: [String]) -> (
        answers: Set<QueryAnswer>, senders: Set<String>
    ) {
        var answers: Set<QueryAnswer> = []
        var senders: Set<String> = []
        ask(on: interfaces, againIf: nil) { datagram, socket in
            let response = DNSMessage.response(datagram.message)
            if !response.instances.isEmpty, senders.count < DiscoveryLimits.services {
                senders.insert(datagram.host)
            }
            // A reflector repeats the answers of another network under its own address.
            let addresses = response.addresses.filter { $0.count == datagram.address.count }
            guard addresses.isEmpty || addresses.contains(datagram.address) else { return }
            // A machine with several addresses may answer from one that is in no subnet of ours.
            let others = addresses.filter { $0.count == 4 }.map {
                $0.map(String.init).joined(separator: ".")
            }
            let running = response.runningInstances(isUnicast: !socket.joinsGroup)
                .filter { !Advertisement.isDoor($0) }
            for instance in response.instances where running.contains(instance) {
                for host in [datagram.host] + others where answers.count < DiscoveryLimits.services
                {
                    answers.insert(
                        QueryAnswer(
                            prefix: InstanceNames.prefix(ofInstance: instance), host: host,
                            port: response.ports[instance], isUnicast: !socket.joinsGroup))
                }
            }
        }
        return (answers, senders)
    }

    /// Returns the open doors, each with the address that it answered from, and those on this link
    /// that it announces. It blocks for `DiscoveryLimits.queryTime`.
    package static func doors(on interfaces: [String]) -> Set<QueryAnswer> {
        var answers: Set<QueryAnswer> = []
        ask(on: interfaces, againIf: nil) { datagram, socket in
            let response = DNSMessage.response(datagram.message)
            for (instance, port) in response.ports where Advertisement.isDoor(instance) {
                // It may answer from an address that is in no subnet of ours.
                let others = response.addresses
                    .filter { $0.count == datagram.address.count && $0 != datagram.address }
                    .prefix(DiscoveryLimits.localAddresses)
                    .map { LocalAddress(interface: socket.interface, bytes: $0) }
                let hosts: [String] = [datagram.host] + others.filter(\.isOnLink).map(\.host)
                for host in hosts where answers.count < DiscoveryLimits.services {
                    answers.insert(
                        QueryAnswer(
                            prefix: InstanceNames.prefix(ofInstance: instance), host: host,
                            port: port, isUnicast: !socket.joinsGroup))
                }
            }
        }
        return answers
    }

    /// Returns the interfaces on which this machine's own responders do not answer for a service.
    /// Nothing leaves the machine. It blocks for `DiscoveryLimits.queryRepeat` for each interface.
    ///
    /// - Returns: nil if nothing can be judged, because no query arrives, as behind a firewall.
    public static func silentInterfaces(for instance: String, among interfaces: [String])
        -> [String]?
    {
        let results = interfaces.map { (name: $0, isAnswered: isAnswered(instance, on: $0)) }
        guard results.contains(where: { $0.isAnswered != nil }) else { return nil }
        return results.filter { $0.isAnswered == false }.map(\.name)
    }

    private static func isAnswered(_ instance: String, on interface: String) -> Bool? {
        guard let source = sources(on: [interface]).first,
            let asker = QuerySocket(from: source, joinsGroup: false, staysLocal: true)
        else { return nil }
        let sockets = [asker, QuerySocket(from: source, joinsGroup: true)].compactMap(\.self)
        var hasArrived = false
        var isAnswered = false
        asker.send(DNSMessage.query(forInstance: instance))
        receive(on: sockets, until: .now + DiscoveryLimits.queryRepeat) { datagram, socket in
            if socket.joinsGroup {
                if datagram.address == source.bytes { hasArrived = true }
            } else if DNSMessage.response(datagram.message).ports[instance] != nil {
                isAnswered = true
            }
        }
        return isAnswered || hasArrived ? isAnswered : nil
    }

    private static func sources(on interfaces: [String]) -> [LocalAddress] {
        interfaces.compactMap { name in
            LocalAddress.current(on: [name]).min { $0.bytes.count < $1.bytes.count }
        }
    }

    private static func ask(
        on interfaces: [String], againIf isUnanswered: (() -> Bool)?,
        _ received: (QuerySocket.Datagram, QuerySocket) -> Void
    ) {
        let sources = sources(on: interfaces)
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
