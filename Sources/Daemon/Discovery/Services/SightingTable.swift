/// Identifies one sighting of a service. The same service appears once per interface, address
/// family and backend session.
struct SightingKey: Hashable, Sendable {
    /// The number of the backend session, starting at 1.
    let session: Int
    let interface: Int32
    /// Avahi's number for the address family.
    let family: Int32
    let name: String
}

struct ResolvedService: Hashable, Sendable {
    let txt: TXTRecord
    let port: UInt16
    let address: String
}

/// Merges sightings into one service per instance name, with all its addresses. Performs no I/O.
struct SightingTable {
    private struct Service {
        /// The sightings, oldest first. The last one is the most recent.
        var sightings: [(key: SightingKey, resolved: ResolvedService)] = []
        var reported: DiscoveredService?
    }

    private var services: [String: Service] = [:]
    private let capacity: Int

    init(capacity: Int = DiscoveryLimits.services) {
        self.capacity = capacity
    }

    var count: Int { services.count }

    /// Records a new or changed sighting. Returns nil if the service is unchanged or the table is
    /// full.
    mutating func record(_ resolved: ResolvedService, at key: SightingKey) -> DiscoveryEvent? {
        guard services[key.name] != nil || services.count < capacity else { return nil }
        var service = services[key.name] ?? Service()
        service.sightings.removeAll { $0.key == key }
        service.sightings.append((key, resolved))
        return report(&service, name: key.name)
    }

    mutating func remove(_ key: SightingKey) -> DiscoveryEvent? {
        guard var service = services[key.name] else { return nil }
        service.sightings.removeAll { $0.key == key }
        return report(&service, name: key.name)
    }

    /// Removes all sightings of a session. Returns the resulting events, sorted by name.
    mutating func removeAll(session: Int) -> [DiscoveryEvent] {
        services.keys.sorted().compactMap { name in
            guard var service = services[name] else { return nil }
            service.sightings.removeAll { $0.key.session == session }
            return report(&service, name: name)
        }
    }

    private mutating func report(_ service: inout Service, name: String) -> DiscoveryEvent? {
        guard let newest = service.sightings.last?.resolved else {
            services[name] = nil
            return .lost(name: name)
        }
        // A restarted daemon reappears on one interface first. Sightings with its old port on other
        // interfaces are stale, including their addresses.
        let current = service.sightings.map(\.resolved).filter {
            $0.txt == newest.txt && $0.port == newest.port
        }
        let found = DiscoveredService(
            name: name, newsroomTag: newest.txt.newsroomTag, memberTag: newest.txt.memberTag,
            addresses: Set(current.map(\.address)).sorted(), port: newest.port,
            formerTag: newest.txt.formerTag)
        let isNews = service.reported != found
        service.reported = found
        services[name] = service
        return isNews ? .found(found) : nil
    }
}
