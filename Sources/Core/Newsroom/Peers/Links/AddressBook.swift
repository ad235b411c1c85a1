public import Replication

/// An address at which a daemon may listen.
public struct Address: Hashable, Sendable {
    /// The member that was reached at this address, or is reported to be there.
    public internal(set) var member: MemberID?
    /// Whether the address is retried forever, because it was configured or a member was reached
    /// there.
    public internal(set) var isKept: Bool
    /// The number of consecutive failed dials.
    public internal(set) var failures = 0
    /// The earliest time for the next dial. During a dial it is `never`, unless the address has
    /// become due again.
    public internal(set) var nextDial: Moment
    /// Whether a dial is in progress.
    public internal(set) var isDialling = false

    /// Whether the dial in progress is repeated at once if it fails. For example, Ada dials Grace
    /// during a cut, and then hears her again. That dial's timeout says nothing about the next.
    var isDueAgain: Bool { isDialling && nextDial != .never }
}

/// The addresses that this node knows from `--peer`, mDNS, beacons and earlier runs. They are only
/// hints: their sole effect is that the node dials them.
public struct AddressBook: Hashable, Sendable {
    /// The addresses.
    public private(set) var addresses: [Endpoint: Address] = [:]
    /// The addresses of the `peer` setting.
    private(set) var configured: [Endpoint] = []
    /// The reported addresses of each member.
    private var endpointsOf: [MemberID: Set<Endpoint>] = [:]
    /// The addresses from mDNS that belong to no known member.
    private var unclaimed: Set<Endpoint> = []
    /// The earliest time at which another address can become due, after `due` last found none.
    private(set) var nextDue = Moment.distantPast

    /// The number of consecutive failed dials after which a hinted address is forgotten.
    static let hintFailures = 12

    mutating func learn(
        _ endpoint: Endpoint, member: MemberID? = nil, isKept: Bool = false, at now: Moment
    ) {
        // A peer that accepts no links announces port 0.
        guard endpoint.port > 0 else { return }
        let known = addresses[endpoint]
        // Every beacon repeats its address.
        if let known, known.isKept || !isKept, member == nil || member == known.member { return }
        let isFull = addresses.count >= NewsroomLimits.addresses
        if known == nil, isFull, !configured.contains(endpoint) { return }
        nextDue = .distantPast
        var address = known ?? Address(isKept: false, nextDial: now)
        address.isKept = address.isKept || isKept
        if let member, address.member != member {
            if let before = address.member { endpointsOf[before]?.remove(endpoint) }
            address.member = member
            unclaimed.remove(endpoint)
            endpointsOf[member, default: []].insert(endpoint)
        }
        addresses[endpoint] = address
    }

    /// Replaces the configured addresses, makes them due, and returns those that were removed.
    mutating func configure(_ endpoints: [Endpoint], at now: Moment) -> [Endpoint] {
        let removed = configured.filter { !endpoints.contains($0) }
        for endpoint in removed { forget(endpoint) }
        configured = []
        for endpoint in endpoints where !configured.contains(endpoint) {
            configured.append(endpoint)
            learn(endpoint, isKept: true, at: now)
            addresses[endpoint]?.nextDial = now
            nextDue = .distantPast
        }
        return removed
    }

    /// Returns the sorted addresses at which a member was reached, or from which it dialled.
    func confirmedEndpoints(of member: MemberID) -> [Endpoint] {
        (endpointsOf[member] ?? []).filter { addresses[$0]?.isKept == true }.sorted()
    }

    /// Adds an address from mDNS, which anyone can send. Returns false if a limit is reached. It
    /// never changes a known address.
    mutating func take(_ hint: DiscoveredAddress, at now: Moment) -> Bool {
        guard addresses[hint.endpoint] == nil else { return true }
        if let member = hint.member {
            guard makeRoom(among: endpointsOf[member] ?? [], atMost: NewsroomLimits.hintsPerMember)
            else { return false }
        } else {
            let neighbours = unclaimed.filter { $0.host == hint.endpoint.host }
            guard makeRoom(among: neighbours, atMost: NewsroomLimits.hintsPerHost),
                makeRoom(among: unclaimed, atMost: NewsroomLimits.hints)
            else { return false }
            unclaimed.insert(hint.endpoint)
        }
        learn(hint.endpoint, member: hint.member, at: now)
        return true
    }

    /// Returns whether there is room for another hint. At the limit, it evicts the hint with the
    /// most failures, if any has failed.
    private mutating func makeRoom(among endpoints: Set<Endpoint>, atMost limit: Int) -> Bool {
        let hints = endpoints.filter { addresses[$0]?.isKept == false }
        guard hints.count >= limit else { return true }
        var worst: (failures: Int, endpoint: Endpoint)?
        for endpoint in hints {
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

    mutating func dialling(_ endpoint: Endpoint) {
        nextDue = .distantPast
        addresses[endpoint]?.isDialling = true
        addresses[endpoint]?.nextDial = .never
    }

    /// Records that a dial reached this key. Its membership has not been checked yet.
    mutating func reached(_ endpoint: Endpoint, _ member: MemberID, at now: Moment) {
        learn(endpoint, member: member, at: now)
        nextDue = .distantPast
        // A restarted daemon listens on another port of the same host, so its old address is dead.
        for other in endpointsOf[member] ?? []
        where other.host == endpoint.host && other != endpoint && !configured.contains(other) {
            forget(other)
        }
        addresses[endpoint]?.isDialling = false
        addresses[endpoint]?.nextDial = now + NewsroomLimits.dialPause
    }

    /// Records that the dialled daemon completed the handshake as a member.
    mutating func met(_ member: MemberID, at endpoint: Endpoint) {
        guard addresses[endpoint]?.member == member else { return }
        addresses[endpoint]?.isKept = true
        addresses[endpoint]?.failures = 0
    }

    /// Records a failed dial. The backoff doubles, up to `most`.
    mutating func failed(
        _ endpoint: Endpoint, at now: Moment, most: Span = NewsroomLimits.dialPauseMax
    ) {
        guard var address = addresses[endpoint] else { return }
        nextDue = .distantPast
        address.failures += 1
        if address.failures >= AddressBook.hintFailures && !address.isKept {
            return forget(endpoint)
        }
        let doubled = NewsroomLimits.dialPause * (1 << Int64(min(address.failures - 1, 10)))
        if !address.isDueAgain { address.nextDial = now + min(doubled, most) }
        address.isDialling = false
        addresses[endpoint] = address
    }

    /// Returns the addresses to dial now, one per member, fewest failures first. Ties are shuffled,
    /// because if all nodes dialled the same few peers, those would run out of links.
    mutating func due(
        at now: Moment, using random: inout SplitMix64, wants: (MemberID?) -> Bool
    ) -> [Endpoint] {
        var dials = 0
        var next = Moment.never
        var busy: Set<MemberID> = []
        var candidates: [(endpoint: Endpoint, address: Address)] = []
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
        candidates.sort { $0.endpoint < $1.endpoint }
        candidates.shuffle(using: &random)
        let ranked = candidates.enumerated().sorted { left, right in
            (left.element.address.failures, left.offset)
                < (right.element.address.failures, right.offset)
        }
        var chosen: [Endpoint] = []
        for (_, (endpoint, address)) in ranked where dials < NewsroomLimits.dials {
            if let member = address.member, !busy.insert(member).inserted { continue }
            chosen.append(endpoint)
            dials += 1
        }
        return chosen
    }
}
