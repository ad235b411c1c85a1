import BylineClient
import Foundation
import Newsroom
import TestSupport
import TypedNames

@testable import bylined

/// A newsroom of real daemons in this process, on a network and a clock that the test controls.
///
/// The first editor founds it. `office.ada` is the first machine of the editor Ada, and the devices
/// are `host-1`, `host-2` and so on.
@dynamicMemberLookup
final class TestOffice: @unchecked Sendable {
    let world: OfficeWorld
    private(set) var machines: [TestDaemon] = []
    private(set) var recoveryCode = ""

    /// Returns once all daemons are connected, and all of them vote.
    ///
    /// - Parameter hasRealDate: only monotonic time is simulated, so dates agree with file times.
    init(_ editors: String..., policy: LockPolicy = .advisory, hasRealDate: Bool = false)
        async throws
    {
        world = try OfficeWorld(hasRealDate: hasRealDate)
        let founder = try addMachine(editors[0])
        recoveryCode =
            try Membership.found(
                TypedName.checked("The Daily Example", "the name"), policy: policy,
                by: founder.names(), at: founder.home.state
            ).recovery ?? ""
        try await founder.start()
        for editor in editors.dropFirst() { try await join(editor) }
        await advance(by: .seconds(6))
        guard policy == .quorum else { return }
        for machine in machines {
            try await advance(until: "all vote") {
                try await machine.client.status().warningDetails?.contains { $0.code == .notVoter }
                    == false
            }
        }
    }

    subscript(dynamicMember name: String) -> TestDaemon {
        guard let machine = machines.first(where: { $0.editor.lowercased() == name }) else {
            preconditionFailure("the office has no editor \(name)")
        }
        return machine
    }

    var now: Timestamp { Timestamp(milliseconds: world.time.wall) }

    // MARK: Members

    /// Adds a machine that has no home yet.
    func addMachine(_ editor: String) throws -> TestDaemon {
        let machine = try TestDaemon(editor, number: machines.count + 1, in: world)
        machines.append(machine)
        return machine
    }

    /// Lets a new machine join, by default with an invite from the founder, and starts its daemon.
    @discardableResult
    func join(
        _ editor: String, code: String? = nil, isAgent: Bool = false,
        asGuestOf host: TestDaemon? = nil
    ) async throws -> TestDaemon {
        let machine = try addMachine(editor)
        let code = if let code { code } else { try await machines[0].client.invite().code }
        try await machine.join(with: code, isAgent: isAgent, asGuestOf: host)
        try await machine.start()
        return machine
    }

    /// Copies a stopped daemon's home to a new machine, and does not start it.
    func duplicate(_ original: TestDaemon) throws -> TestDaemon {
        let copy = try addMachine(original.editor)
        try FileManager.default.copyItem(atPath: original.home.state, toPath: copy.home.state)
        return copy
    }

    // MARK: Time

    /// Waits until every packet is delivered and every write is done. No time passes.
    func settle() async { await world.settle() }

    /// Runs the daemons' timers in order.
    func advance(by duration: Duration) async { await world.advance(by: duration) }

    /// Advances until a condition holds, and fails if that takes longer than `limit`.
    func advance(
        until what: String, within limit: Duration = .seconds(60),
        _ condition: () async throws -> Bool
    ) async throws {
        let end = world.time.elapsed + limit.milliseconds
        await settle()
        while try await !condition() {
            guard world.time.elapsed < end else {
                throw NotAsExpected(description: "not within \(limit): \(what)")
            }
            await advance(by: .milliseconds(min(500, end - world.time.elapsed)))
        }
    }

    /// Starts a request whose answer needs time or a colleague, and returns once a daemon has it.
    func begin<Answer: Sendable>(_ request: @escaping @Sendable () async throws -> Answer) async
        -> Task<Answer, any Error>
    {
        await world.awaitingAction { [time = world.time] in
            Task {
                // A request that fails may reach no node.
                do { return try await request() } catch {
                    time.countReading()
                    throw error
                }
            }
        }
    }

    // MARK: The network

    /// Separates two groups of machines. All of them still reach the router.
    func cut(_ side: [TestDaemon], from other: [TestDaemon]) async {
        let pairs = side.flatMap { one in other.map { Set([one.host, $0.host]) } }
        await world.network.change { $0.cuts.formUnion(pairs) }
        await settle()
    }

    /// Ends all cuts.
    func heal() async {
        await world.network.change { $0.cuts = [] }
        await settle()
    }

    func setMulticast(_ works: Bool) async {
        await world.network.change { $0.hasMulticast = works }
        await settle()
    }
}
