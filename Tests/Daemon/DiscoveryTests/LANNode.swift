import Foundation
import Logging
import TestSupport

@testable import Discovery

/// A running `Discovery` and the events that it has reported.
final class LANNode: @unchecked Sendable {
    private let lock = NSLock()
    private var events: [DiscoveryEvent] = []
    private var services: [String: DiscoveredService] = [:]
    private var state: DiscoveryState?
    let advertisement: Advertisement
    // Set once, at the end of init.
    private(set) var discovery: Discovery

    init(_ mode: DiscoveryMode, member: String, interfaces: [String], run: UInt32?) {
        let advertisement = Advertisement(newsroomTag: "room", memberTag: member, port: 7_947)
        let silent = Logger(label: "discovery") { _ in SwiftLogNoOpLogHandler() }
        let relay = Relay()
        self.advertisement = advertisement
        discovery = Discovery(
            mode: mode, advertisement: advertisement, interfaces: interfaces,
            run: run ?? .random(in: .min ... .max), logger: silent
        ) { relay.node?.took($0) }
        relay.node = self
    }

    /// Lets the handler refer to `self`, which does not exist yet when the handler is created.
    private final class Relay: @unchecked Sendable {
        weak var node: LANNode?
    }

    /// The services seen now, by name.
    var seen: [String: DiscoveredService] { locked { services } }

    /// The members seen now, in order.
    var members: [String] { locked { services.values.map(\.memberTag).sorted() } }

    /// The number of events so far.
    var eventCount: Int { locked { events.count } }

    /// The names reported lost so far, in order.
    var lost: [String] {
        locked {
            events.compactMap { if case .lost(let name) = $0 { name } else { nil } }
        }
    }

    /// Waits until exactly these members are seen, each at its addresses.
    func awaitMembers(_ members: String..., within limit: Duration = .seconds(15)) async throws {
        try await settle(within: limit, "members \(members)") { self.members == members }
    }

    /// Waits until this backend is running.
    func awaitBackend(
        _ backend: DiscoveryState.Backend, within limit: Duration = .seconds(20)
    ) async throws {
        try await settle(within: limit, "backend \(backend)") {
            locked { state } == .running(backend)
        }
    }

    /// Waits until the services seen satisfy a condition.
    func awaitServices(
        _ what: String, within limit: Duration = .seconds(15),
        _ isSo: ([DiscoveredService]) -> Bool
    ) async throws {
        try await settle(within: limit, what) { isSo(Array(seen.values)) }
    }

    private func settle(
        within limit: Duration, _ what: String, _ isSo: () -> Bool
    ) async throws {
        try await eventually("\(advertisement.memberTag) sees \(what)", within: limit) {
            guard isSo() else { throw NotAsExpected(description: "\(locked { events })") }
            return true
        }
    }

    private func took(_ event: DiscoveryEvent) {
        locked {
            events.append(event)
            switch event {
            case .found(let service): services[service.name] = service
            case .lost(let name): services[name] = nil
            case .stateChanged(let newState): state = newState
            }
        }
    }

    private func locked<Result>(_ body: () -> Result) -> Result {
        lock.lock()
        defer { lock.unlock() }
        return body()
    }
}
