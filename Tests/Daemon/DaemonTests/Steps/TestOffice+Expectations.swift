import BylineClient
import TestSupport
import Testing

/// All durations are simulated.
extension TestOffice {
    private var awake: [TestDaemon] { machines.filter { $0.run != nil && !$0.clock.isAsleep } }

    /// Asks each of these machines, by default all that are running and awake.
    func values<Value: Hashable>(
        on group: [TestDaemon]? = nil, _ read: (TestDaemon) async throws -> Value
    ) async throws -> Set<Value> {
        var values: Set<Value> = []
        for machine in group ?? awake { values.insert(try await read(machine)) }
        return values
    }

    /// Advances until those machines are connected, and have the same state.
    func agree(within limit: Duration = .seconds(5)) async throws {
        try await advance(until: "all agree", within: limit) {
            let statuses = try await values { try await $0.status }
            return Set(statuses.map(\.stateDigest)).count == 1
                && statuses.allSatisfy { !$0.cutOff && $0.cutOffReason == nil }
        }
    }

    /// Advances until they all show the same claim as held by this editor.
    @discardableResult
    func agree(that editor: String, holds article: String, within limit: Duration = .seconds(5))
        async throws -> Lock
    {
        var locks: Set<Lock?> = []
        try await advance(until: "\(editor) holds \(article) everywhere", within: limit) {
            locks = try await values { try await $0.lock(of: article) }
            return Set(locks.map { $0?.claim }).count == 1
                && locks.allSatisfy { $0?.holder.editor == editor && $0?.state == .held }
        }
        return try #require(locks.compactMap(\.self).first)
    }

    /// Advances, and fails as soon as the condition does not hold.
    func advance(by span: Duration, while what: String, _ condition: () async throws -> Bool)
        async throws
    {
        let end = world.time.elapsed + span.milliseconds
        try await advance(until: what, within: span) {
            guard try await condition() else {
                throw NotAsExpected(description: "did not stay so: \(what)")
            }
            return world.time.elapsed >= end
        }
    }

    /// Advances until a check reports this connectivity, and then for `span`, in which its outcome
    /// must not change. A save must be unverified if the machine is cut off, and else permitted.
    func expect(
        _ machine: TestDaemon, checks article: String, as connectivity: Connectivity,
        for span: Duration = .zero
    ) async throws {
        let outcome: CheckOutcome = connectivity == .cutOff ? .unverified : .current
        try await advance(until: "\(article) is \(connectivity)", within: .seconds(10)) {
            let check = try await machine.check(article)
            return check.outcome == outcome && check.connectivity == connectivity
        }
        try await expect(machine, keeps: article, outcome, for: span)
    }

    /// Advances, and fails as soon as a check has another outcome.
    func expect(
        _ machine: TestDaemon, keeps article: String, _ outcome: CheckOutcome, for span: Duration
    ) async throws {
        try await advance(by: span, while: "\(article) is \(outcome)") {
            try await machine.check(article).outcome == outcome
        }
    }
}
