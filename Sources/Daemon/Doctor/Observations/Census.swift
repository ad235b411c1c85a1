internal import BylineClient
internal import Discovery
internal import Newsroom
internal import Replication
internal import Transport
internal import Wire

/// Combines the stored roster, the daemon's answers and what was heard on the LAN into one
/// `Machine` for each other daemon. It also decides which addresses may be contacted.
struct Census {
    /// A daemon, and the addresses at which to try it.
    private struct Entry {
        var machine: Machine
        /// The part of its mDNS name that identifies it.
        let prefix: String
        var known: [Endpoint] = []
    }

    private var members: [Entry] = []
    private var ownPrefix: String?
    /// Seats are left out: they are on their host's machine, and need no open port.
    private var seatPrefixes: Set<String> = []
    private let isJoined: Bool
    private let map: NetworkMap
    private var beaconHosts: [String: Set<String>] = [:]
    private var answers: [String: [QueryAnswer]] = [:]

    /// Creates a census of the roster in `boot`. Without one, no daemon counts as a member.
    init(boot: Boot?, isJoined: Bool, view: DaemonView?, map: NetworkMap) {
        self.isJoined = isJoined
        self.map = map
        guard let boot else { return }
        func prefix(_ member: MemberID) -> String {
            QueryAnswer.prefix(memberTag: "\(MemberTag(member, in: boot.newsroom))")
        }
        ownPrefix = prefix(boot.member)
        let facts = Dictionary(boot.facts.map { ($0.id, $0) }) { first, _ in first }
        let roster = Roster(newsroom: boot.newsroom, facts: facts)
        seatPrefixes = Set(roster.seats.map(prefix))
        for (id, member) in roster.members where id != boot.member && member.host == nil {
            let links = view?.links(of: "\(id)")
            let name = links.map { "\($0.holder.editor) on \($0.holder.device)" }
            var machine = Machine(
                name: name ?? "\(member.names.editor) on \(member.names.device)", member: "\(id)")
            let reported = links?.addresses.compactMap { Endpoint($0) } ?? []
            var known = reported + boot.peersOldestFirst.reversed().filter { boot.peers[$0] == id }
            if view?.path(from: "\(id)", to: "\(boot.member)")?.via == .multicast {
                known = Array(known.prefix(1))
                machine.isPortCurrent = true
            }
            members.append(Entry(machine: machine, prefix: prefix(id), known: known))
        }
        members.sort { $0.machine.name < $1.machine.name }
    }

    /// Adds what was heard. Only senders in a LAN's subnet count.
    mutating func add(_ datagrams: [GroupProbe.Datagram], _ heard: Set<QueryAnswer>) {
        let hosts = Set(datagrams.map(\.host) + heard.map(\.host)).filter {
            if case .remote = map.route(to: $0) { false } else { true }
        }
        for datagram in datagrams where hosts.contains(datagram.host) {
            guard let tag = MemberTag(senderOf: datagram.header) else { continue }
            beaconHosts[QueryAnswer.prefix(memberTag: "\(tag)"), default: []].insert(datagram.host)
        }
        for prefix in seatPrefixes { beaconHosts[prefix] = nil }
        answers = Dictionary(grouping: heard.filter { hosts.contains($0.host) }, by: \.prefix)
    }

    /// The other machines from which beacons with this member's key arrive.
    var ownKeyHosts: [String] {
        (ownPrefix.flatMap { beaconHosts[$0] } ?? []).filter { map.route(to: $0) != .own }.sorted()
    }

    /// The machines on which other daemons run, if this newsroom has no other member.
    var otherNewsroomHosts: [String] {
        guard let ownPrefix, members.isEmpty else { return [] }
        let hosts = Set(beaconHosts.keys).union(answers.keys).subtracting([ownPrefix])
            .compactMap { located(Entry(machine: Machine(name: ""), prefix: $0)).known.first?.host }
        return Set(hosts).sorted()
    }

    /// The addresses to probe.
    var endpoints: [Endpoint] { entries.flatMap(\.known) }

    /// Returns the machines, each with the address that answered best.
    func machines(_ probes: [Endpoint: PortProbe]) -> [Machine] {
        entries.map { entry in
            var machine = entry.machine
            machine.address =
                entry.known.first { probes[$0]?.tcp == .open }
                ?? entry.known.first { probes[$0]?.tcp == .refused } ?? entry.known.first
            machine.route = machine.address.map { map.route(to: $0.host) }
            let probe = machine.address.flatMap { probes[$0] }
            machine.tcp = probe?.tcp
            machine.udp = probe?.udp
            return machine
        }
    }

    private var entries: [Entry] {
        guard !isJoined else { return members.map(located) }
        let prefixes = Set(beaconHosts.keys).union(answers.keys).sorted()
        return prefixes.prefix(DoctorLimits.strangers).map { prefix in
            var entry = located(Entry(machine: Machine(name: ""), prefix: prefix))
            entry.machine.name = "the daemon at \(entry.known.first?.host ?? "")"
            return entry
        }
    }

    /// Replaces a daemon's earlier addresses with the one from which it was just heard.
    private func located(_ entry: Entry) -> Entry {
        var entry = entry
        let beacons = beaconHosts[entry.prefix] ?? []
        let answers = answers[entry.prefix] ?? []
        entry.machine.sendsBeacons = !beacons.isEmpty
        entry.machine.mdns = answers.map { $0.isUnicast ? .unicast : .multicast }.max() ?? .missing
        let hosts = beacons.sorted() + answers.map(\.host).sorted()
        guard let host = hosts.first(where: { !$0.contains(":") }) ?? hosts.first else {
            var seen: Set<Endpoint> = []
            let ordered = entry.known.filter { !$0.host.contains(":") } + entry.known
            entry.known = Array(
                ordered.filter { seen.insert($0).inserted }.prefix(DoctorLimits.addressesPerMember))
            return entry
        }
        let announced = answers.compactMap(\.port).min()
        let earlier = entry.known.first { $0.host == host } ?? entry.known.first
        let port = announced ?? earlier?.port ?? TransportConfiguration.usualPort
        entry.known = [Endpoint(host: host, port: port)]
        if announced != nil { entry.machine.isPortCurrent = true }
        return entry
    }
}
