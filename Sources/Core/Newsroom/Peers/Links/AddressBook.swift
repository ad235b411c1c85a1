public import Replication

/// An address at which a daemon may listen.
public struct Address: Hashable, Sendable {
    /// The member that was reached at this address, or is reported to be there.
    public internal(set) var member: MemberID?
    /// Whether the address is retried forever: it is confirmed, or was stored as its member's
    /// newest of its IP family.
    public internal(set) var isKept = false
    /// Whether the address is configured, or its member had a link there in this run.
    var isConfirmed = false
    /// Whether the address is a forwarded port; nil until a dial has reached a member there in this
    /// run.
    var isForwarded: Bool?
    /// A number that is higher for an address that was learned, or had a link, more recently.
    var recency: Int
    /// The number of consecutive failed dials.
    public internal(set) var failures = 0
    /// The earliest time for the next dial. During a dial it is `never`, unless the address has
    /// become due again.
    public internal(set) var nextDial: Moment
    public internal(set) var isDialling = false

    /// Whether the dial in progress is repeated at once if it fails. For example, Ada dials Grace
    /// during a cut, and then hears her again. That dial's timeout says nothing about the next.
    var isDueAgain: Bool { isDialling && nextDial != .never }
}

/// The addresses that this node knows from `--peer`, mDNS, beacons and earlier runs. They are only
/// hints: their sole effect is that the node dials them.
public struct AddressBook: Hashable, Sendable {
    public private(set) var addresses: [Endpoint: Address] = [:]
    /// The addresses of the `peer` setting.
    private(set) var configured: [Endpoint] = []
    /// The reported addresses of each member.
    private var endpointsOf: [MemberID: Set<Endpoint>] = [:]
    /// The addresses from mDNS that belong to no known member.
    private var unclaimed: Set<Endpoint> = []
    /// The addresses that are also on the disk.
    private var history = LinkHistory()
    /// The address of each member's latest link in this run. Its port is 0 if she accepts no links.
    private(set) var latestLinks: [MemberID: Endpoint] = [:]
    private var lastRecency = 0
    /// The earliest time at which another address can become due, after `due` last found none.
    private(set) var nextDue = Moment.distantPast

    /// The number of consecutive failed dials after which a discovered address is forgotten.
    static let failureLimit = 12

    mutating func learn(_ endpoint: Endpoint, member: MemberID? = nil, at now: Moment) {
        // A peer that accepts no links announces port 0.
        guard endpoint.port > 0 else { return }
        let known = addresses[endpoint]
        // Every beacon repeats its address.
        if let known, member == nil || member == known.member { return }
        let isFull = addresses.count >= NewsroomLimits.addresses
        if known == nil, isFull, !configured.contains(endpoint) { return }
        nextDue = .distantPast
        lastRecency += 1
        var address = known ?? Address(recency: lastRecency, nextDial: now)
        if let member, address.member != member {
            if let before = address.member { endpointsOf[before]?.remove(endpoint) }
            address.member = member
            address.isConfirmed = configured.contains(endpoint)
            unclaimed.remove(endpoint)
            endpointsOf[member, default: []].insert(endpoint)
        }
        addresses[endpoint] = address
    }

    /// Replaces the configured addresses, makes them due, and returns those that were removed.
    mutating func configure(_ endpoints: [Endpoint], at now: Moment) -> [Endpoint] {
        let removed = configured.filter { !endpoints.contains($0) }
        for endpoint in removed { erase(endpoint) }
        configured = []
        for endpoint in endpoints where !configured.contains(endpoint) {
            configured.append(endpoint)
            learn(endpoint, at: now)
            confirm(endpoint)
            addresses[endpoint]?.nextDial = now
            nextDue = .distantPast
        }
        return removed
    }

    private mutating func confirm(_ endpoint: Endpoint) {
        lastRecency += 1
        addresses[endpoint]?.isKept = true
        addresses[endpoint]?.isConfirmed = true
        addresses[endpoint]?.recency = lastRecency
    }

    /// Returns a member's configured addresses, and those of her links in this run, newest first.
    func confirmedEndpoints(of member: MemberID) -> [Endpoint] {
        (endpointsOf[member] ?? []).filter { addresses[$0]?.isConfirmed == true }.sorted {
            addresses[$0]?.recency ?? 0 > addresses[$1]?.recency ?? 0
        }
    }

    /// Takes the stored addresses, and returns those to delete from the disk. A member's newest of
    /// each IP family is kept, because she may start hours later, and on the cable instead of
    /// Wi-Fi. Her older ones are dialled like discovered ones.
    mutating func restore(_ boot: Boot, _ roster: Roster, at now: Moment) -> [Endpoint] {
        var evicted: [Endpoint] = []
        for endpoint in boot.peersOldestFirst {
            guard let member = boot.peers[endpoint] else { continue }
            evicted += history.add(endpoint, of: member, besides: configured)
        }
        for endpoint in boot.peersOldestFirst where history.contains(endpoint) {
            learn(endpoint, member: boot.peers[endpoint], at: now)
        }
        for member in roster.orderedIDs {
            for newest in history.newestOfEachFamily(of: member) {
                addresses[newest]?.isKept = true
            }
        }
        return evicted
    }

    /// Records that a link with a member has completed its handshake. Returns the changes to store.
    ///
    /// - Parameter endpoint: the dialled address, or else the link's source with her port.
    mutating func met(_ member: MemberID, at endpoint: Endpoint, isDialled: Bool, now: Moment)
        -> [Record]
    {
        latestLinks[member] = endpoint
        guard endpoint.port > 0 else { return [] }
        // A restarted daemon listens on another port of the same host, so its old address is dead.
        // A link from that host proves less, because its router may forward the old port.
        let replaced = (endpointsOf[member] ?? []).filter {
            isDialled && $0.host == endpoint.host && $0 != endpoint && !configured.contains($0)
        }
        var outdated = replaced.filter(history.contains).sorted()
        for old in replaced.sorted() { erase(old) }
        for old in history.add(endpoint, of: member, besides: configured) {
            outdated.append(old)
            forget(old)
        }
        learn(endpoint, member: member, at: now)
        confirm(endpoint)
        addresses[endpoint]?.failures = 0
        return outdated.map(Record.forgetPeer) + [.peer(member, endpoint)]
    }

    /// Keeps the IPv4 source of a member's recent beacon if her newest stored address is IPv6,
    /// because a link-local one leads nowhere from another interface. Returns the changes to store.
    ///
    /// The source is not confirmed, since it may be a router's or a reflector's.
    mutating func keep(beaconSource source: Endpoint, of member: MemberID) -> [Record] {
        let isAnothers = history.member(at: source).map { $0 != member } ?? false
        guard history.newest(of: member)?.isIPv6 == true, !source.isIPv6, !isAnothers,
            addresses[source]?.member == member
        else { return [] }
        let evicted = history.add(source, of: member, besides: configured)
        for old in evicted { forget(old) }
        addresses[source]?.isKept = true
        return evicted.map(Record.forgetPeer) + [.peer(member, source)]
    }

    /// Lets the addresses of a former member expire like discovered ones.
    mutating func stopKeeping(_ member: MemberID) {
        latestLinks[member] = nil
        for endpoint in endpointsOf[member] ?? [] where !configured.contains(endpoint) {
            addresses[endpoint]?.isKept = false
        }
    }

    /// Adds an address from mDNS, which anyone can send. Returns false if a limit is reached. It
    /// never changes a known address.
    mutating func take(_ address: DiscoveredAddress, at now: Moment) -> Bool {
        guard addresses[address.endpoint] == nil else { return true }
        if let member = address.member {
            guard
                makeRoom(
                    among: endpointsOf[member] ?? [], atMost: NewsroomLimits.discoveredPerMember)
            else { return false }
        } else {
            let neighbours = unclaimed.filter { $0.host == address.endpoint.host }
            guard makeRoom(among: neighbours, atMost: NewsroomLimits.discoveredPerHost),
                makeRoom(among: unclaimed, atMost: NewsroomLimits.discoveredAddresses)
            else { return false }
            unclaimed.insert(address.endpoint)
        }
        learn(address.endpoint, member: address.member, at: now)
        return true
    }

    /// Returns whether there is room for another discovered address. At the limit, it evicts the
    /// one with the most failures, if any has failed.
    private mutating func makeRoom(among rivals: Set<Endpoint>, atMost limit: Int) -> Bool {
        let discovered = rivals.filter { addresses[$0]?.isKept == false }
        guard discovered.count >= limit else { return true }
        var worst: (failures: Int, endpoint: Endpoint)?
        for endpoint in discovered {
            guard let address = addresses[endpoint], address.failures > 0, !address.isDialling
            else { continue }
            let candidate = (failures: address.failures, endpoint: endpoint)
            if worst.map({ $0 < candidate }) ?? true { worst = candidate }
        }
        guard let worst else { return false }
        forget(worst.endpoint)
        return true
    }

    /// Makes every address of a member due immediately, cancelling the backoff.
    mutating func hasten(_ member: MemberID, at now: Moment) {
        for endpoint in endpointsOf[member] ?? [] {
            if let next = addresses[endpoint]?.nextDial, next > now {
                nextDue = .distantPast
                addresses[endpoint]?.nextDial = now
            }
        }
    }

    /// Makes the addresses at which a member was reached due, as if no dial had failed there.
    mutating func resetBackoff(of member: MemberID, at now: Moment) {
        for endpoint in confirmedEndpoints(of: member) { addresses[endpoint]?.failures = 0 }
        hasten(member, at: now)
    }

    /// Makes every address due, as if no dial had failed.
    mutating func resetBackoff(at now: Moment) {
        nextDue = .distantPast
        addresses = addresses.mapValues { address in
            var address = address
            address.failures = 0
            address.nextDial = now
            return address
        }
    }

    mutating func forget(_ endpoint: Endpoint) {
        nextDue = .distantPast
        unclaimed.remove(endpoint)
        if let member = addresses.removeValue(forKey: endpoint)?.member {
            endpointsOf[member]?.remove(endpoint)
        }
    }

    /// Forgets an address that the caller also deletes from the disk.
    private mutating func erase(_ endpoint: Endpoint) {
        history.remove(endpoint)
        forget(endpoint)
    }

    mutating func dialling(_ endpoint: Endpoint) {
        nextDue = .distantPast
        addresses[endpoint]?.isDialling = true
        addresses[endpoint]?.nextDial = .never
    }

    /// Records that a dial reached this key. Its membership has not been checked yet.
    mutating func reached(_ endpoint: Endpoint, _ member: MemberID, at now: Moment) {
        learn(endpoint, member: member, at: now)
        nextDue = .distantPast
        addresses[endpoint]?.isDialling = false
        addresses[endpoint]?.nextDial = now + NewsroomLimits.dialPause
    }

    mutating func set(_ endpoint: Endpoint, isForwarded: Bool) {
        addresses[endpoint]?.isForwarded = isForwarded
    }

    /// Records a failed dial. The backoff doubles, up to `most`.
    mutating func failed(
        _ endpoint: Endpoint, at now: Moment, most: Span = NewsroomLimits.dialPauseMax
    ) {
        guard var address = addresses[endpoint] else { return }
        nextDue = .distantPast
        address.failures += 1
        if address.failures >= AddressBook.failureLimit && !address.isKept {
            return forget(endpoint)
        }
        let doubled = NewsroomLimits.dialPause * (1 << Int64(min(address.failures - 1, 10)))
        if !address.isDueAgain { address.nextDial = now + min(doubled, most) }
        address.isDialling = false
        addresses[endpoint] = address
    }

    /// Returns the addresses to dial now, one per member, fewest failures first. Ties are shuffled,
    /// because if all nodes dialled the same few peers, those would run out of links.
    ///
    /// - Parameter beaconSource: returns the address from which a member's beacons come.
    mutating func due(
        at now: Moment, using random: inout SplitMix64,
        beaconSource: (MemberID) -> Endpoint? = { _ in nil }, wants: (MemberID?) -> Bool
    ) -> [Endpoint] {
        var dials = 0
        var next = Moment.never
        var busy: Set<MemberID> = []
        var candidates: [Candidate] = []
        // order-free: counted, a set, and sorted
        for (endpoint, address) in addresses {
            if address.isDialling {
                dials += 1
                if let member = address.member { busy.insert(member) }
            } else if address.nextDial > now {
                next = min(next, address.nextDial)
            } else if wants(address.member) {
                candidates.append((endpoint, address))
            }
        }
        guard !candidates.isEmpty else {
            nextDue = next
            return []
        }
        candidates = Self.likeliest(of: candidates, beaconSource).filter { endpoint, address in
            guard let member = address.member, busy.contains(member) else { return true }
            // After a new lease, the dial in progress is to a dead address.
            return address.failures == 0 && beaconSource(member) == endpoint
        }
        candidates.shuffle(using: &random)
        let ranked = candidates.enumerated().sorted { left, right in
            (left.element.address.failures, left.offset)
                < (right.element.address.failures, right.offset)
        }
        return ranked.prefix(max(0, NewsroomLimits.dials - dials)).map(\.element.endpoint)
    }

    private typealias Candidate = (endpoint: Endpoint, address: Address)

    /// Keeps one address of each member: among those with the fewest failures, the source of her
    /// beacons, or else that of her newest link in this run, or else the newest.
    private static func likeliest(
        of candidates: [Candidate], _ beaconSource: (MemberID) -> Endpoint?
    ) -> [Candidate] {
        func rank(_ candidate: Candidate) -> (Int, Int, Int, Int) {
            let address = candidate.address
            let isSource = address.member.flatMap(beaconSource) == candidate.endpoint
            return (
                address.failures, isSource ? 0 : 1, address.isConfirmed ? 0 : 1, -address.recency
            )
        }
        var members: Set<MemberID> = []
        return candidates.sorted { rank($0) < rank($1) }.filter {
            $0.address.member.map { members.insert($0).inserted } ?? true
        }
    }
}
