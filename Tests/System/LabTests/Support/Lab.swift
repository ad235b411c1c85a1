import Foundation
import TestSupport
import Testing

/// A LAN of hosts, as `scripts/lab` builds it.
final class Lab {
    /// A name unique to this run, so that concurrent runs on one machine don't interfere.
    let name = ProcessInfo.processInfo.environment["LAB_NAME"] ?? "t\(getpid())"
    private(set) var hosts: [Host] = []

    /// Whether this machine can run a lab.
    static let isAvailable = (try? Command.lab("check", ["check"]).status) == 0

    /// Builds a lab, runs `body`, and always takes the lab down. A daemon that exits unexpectedly
    /// fails the test. A failure prints the daemons' logs.
    static func with(
        hosts count: Int, avahi: String = "none", _ body: (Lab) async throws -> Void
    ) async throws {
        let lab = Lab()
        try lab.run("up", "\(count)", "--avahi", avahi)
        defer { _ = try? lab.run("down") }
        do {
            for number in 1...count { lab.hosts.append(try Host(number, of: lab)) }
            try await body(lab)
            for host in lab.hosts where !host.isUnharmed {
                throw NotAsExpected(description: "\(host)'s daemon ended by itself")
            }
        } catch {
            lab.showLogs()
            throw error
        }
    }

    /// A lab whose hosts are one newsroom, with all daemons up and seeing each other.
    static func withNewsroom(
        of editors: [String], policy: String = "advisory", avahi: String = "none",
        _ body: (Lab) async throws -> Void
    ) async throws {
        try await with(hosts: editors.count, avahi: avahi) { lab in
            try await lab.found(editors, policy: policy)
            for host in lab.hosts { try host.launch() }
            try await lab.meet()
            if policy == "quorum" { try await lab.vote() }
            // A daemon that sees the others may not have synced yet, and would refuse a take-over.
            try await eventually("nobody is cut off", within: .seconds(15)) {
                try lab.hosts.allSatisfy { try $0.status().cutOffReason == nil }
            }
            try await lab.hearBeacons()
            try await body(lab)
        }
    }

    /// Builds a connected newsroom with an extra member, Mallory, whose machine is compromised: its
    /// daemon is stopped, and the rogue has its key. `hosts` contains only the honest members.
    static func withRogue(
        among editors: [String], policy: String = "advisory",
        _ body: (Lab, Host) async throws -> Void
    ) async throws {
        try await withNewsroom(of: editors + ["Mallory"], policy: policy) { lab in
            let rogue = lab.hosts.removeLast()
            try await rogue.stop()
            try await body(lab, rogue)
        }
    }

    /// Takes the last host out of `hosts`, for a machine that runs no daemon.
    func setLastHostAside() { hosts.removeLast() }

    /// Host `number`, counted from 1.
    subscript(number: Int) -> Host { hosts[number - 1] }

    /// Runs `scripts/lab` and expects it to succeed.
    @discardableResult
    func run(_ arguments: String...) throws -> Outcome {
        let outcome = try Command.lab(name, arguments)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "scripts/lab \(arguments): \(outcome)")
        }
        return outcome
    }

    private func showLogs() {
        for host in hosts {
            let lines = (try? Command.text(of: host.log))?.split(separator: "\n").suffix(40) ?? []
            print("---- \(host)", lines.joined(separator: "\n"), separator: "\n")
        }
    }
}

// The network.
extension Lab {
    /// Cuts the link between two hosts.
    func cut(_ one: Int, _ other: Int) throws { try run("pair-block", "\(one)", "\(other)") }

    /// Partitions the network into these groups of hosts.
    func partition(_ parts: [Int]...) throws {
        for (place, part) in parts.enumerated() {
            for other in parts.dropFirst(place + 1).joined() {
                for host in part { try cut(host, other) }
            }
        }
    }

    /// Restores all cut links.
    func heal() throws { try run("heal") }

    func unplug(_ host: Int) throws { try run("cable", "\(host)", "down") }

    func plug(_ host: Int) throws { try run("cable", "\(host)", "up") }
}

// The newsroom.
extension Lab {
    /// Creates a newsroom as the first editor, and joins the others. No daemon runs afterwards.
    ///
    /// - Returns: the newsroom's recovery code.
    @discardableResult
    func found(_ editors: [String], policy: String = "advisory") async throws -> String {
        let founder = self[1]
        let founded: Founded = try founder.succeed(
            "init", "The Daily Example", "--name", editors[0], "--policy", policy, "--json"
        ).decoded()
        try await founder.start()
        for (host, editor) in zip(hosts.dropFirst(), editors.dropFirst()) {
            let code = try founder.succeed("invite").lastWord
            // `--peer` avoids waiting for mDNS.
            try host.succeed("join", code, "--name", editor, "--peer", "\(founder.address):7947")
        }
        try await founder.stop()
        return founded.recovery
    }

    /// Waits until every host sees every other.
    func meet(within limit: Duration = .seconds(10)) async throws {
        for host in hosts {
            try await eventually("\(host) sees all \(hosts.count)", within: limit) {
                try host.who().filter { $0.state == "here" }.count == hosts.count
            }
        }
        try await agree(within: limit)
        // A host learns that its state is complete a moment later, and refuses some claims until
        // then.
        try await eventually("all have synced", within: limit) {
            try hosts.allSatisfy { try $0.status().cutOffReason != "syncing" }
        }
    }

    /// A link shows that a member is here up to a second before its first beacon arrives. Until
    /// then it has no path, and the doctor does not judge it.
    func hearBeacons() async throws {
        try await eventually("all have heard each other's beacons") {
            try hosts.allSatisfy { try !$0.paths().contains("unheard") }
        }
    }

    /// Waits until every host lists all hosts as voters (policy `quorum`).
    func vote(within limit: Duration = .seconds(10)) async throws {
        try await eventually("all \(hosts.count) vote", within: limit) {
            try hosts.allSatisfy { try $0.voters().count == hosts.count }
        }
    }

    /// Waits until all hosts hold the same state.
    func agree(within limit: Duration) async throws {
        try await eventually("all state digests are equal", within: limit) {
            Set(try hosts.map { try $0.status().stateDigest }).count == 1
        }
    }

    /// Waits until all hosts show the same lock, and returns it.
    func agreeOnLock(of article: String, within limit: Duration) async throws -> Lock {
        try await eventually("all agree on who holds \(article)", within: limit) { () -> Lock? in
            let locks = try hosts.compactMap { try $0.lock(article) }
            guard locks.count == hosts.count, Set(locks.map(\.claim)).count == 1,
                Set(locks.map { $0.state == "pending" }).count == 1
            else { return nil }
            return locks[0]
        }
    }
}

/// The output of `byline init --json`.
struct Founded: Decodable {
    let recovery: String
}
