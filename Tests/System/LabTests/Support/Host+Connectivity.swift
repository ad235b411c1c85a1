import Foundation
import TestSupport

/// The answer of `byline check --json`, with the exit status.
struct SaveCheck {
    struct Answer: Decodable {
        let outcome: String
        let text: String
        let connectivity: String
    }

    let status: Int32
    let answer: Answer

    /// The exit status and connectivity, such as "0 alone".
    var summary: String { "\(status) \(answer.connectivity)" }
}

// Save checks and connectivity.
extension Host {
    func checkSave(_ article: String, _ options: String...) throws -> SaveCheck {
        let outcome = try run(["byline", "check", article, "--json"] + options)
        return SaveCheck(status: outcome.status, answer: try outcome.decoded())
    }

    /// Waits until `check` reports this exit status and connectivity, and prints the time taken.
    func awaitCheck(
        _ article: String, _ summary: String, within limit: Duration = .seconds(10),
        line: Int = #line, file: String = #fileID
    ) async throws {
        let start = ContinuousClock.now
        try await eventually("check gives \(summary)", within: limit, line: line, file: file) {
            let check = try checkSave(article)
            guard check.summary == summary else { throw NotAsExpected(description: "\(check)") }
            return true
        }
        print("\(file):\(line): \(summary) after \(ContinuousClock.now - start)")
    }

    /// Verifies that `check` keeps exiting with this status for the whole period.
    func expectCheck(
        _ article: String, toKeep status: Int32, for span: Duration, line: Int = #line,
        file: String = #fileID
    ) async throws {
        try await steadily("check exits with \(status)", for: span, line: line, file: file) {
            let check = try checkSave(article)
            if check.status == status { return true }
            throw NotAsExpected(description: "\(file):\(line): expected \(status), got \(check)")
        }
    }

    /// Waits until the daemon is connected, and has identified the network.
    func learnNetwork() async throws {
        try await eventually("\(self) knows its network", within: .seconds(15)) {
            try Command.text(of: log).contains("a colleague is on this network")
        }
    }

    /// Shuts the machine down cleanly, so that its kernel forgets its neighbours.
    func shutDown() async throws {
        try await stop()
        try lab.unplug(number)
    }

    func boot() async throws {
        try lab.plug(number)
        try await start()
    }

    /// Suspends the daemon and unplugs the host without notifying its peers.
    func vanish() throws {
        suspend()
        try lab.unplug(number)
    }
}

/// A laptop's lid: a system bus with a stand-in for logind, for the daemons that start afterwards.
final class Lid {
    private let host: Host
    private let bus: SessionBusDaemon
    private let logind: LoginService

    init(of host: Host) async throws {
        self.host = host
        bus = try SessionBusDaemon()
        guard try await bus.start() else { throw NotAsExpected(description: "no bus started") }
        logind = try await LoginService(at: bus.address)
        host.environment.append("DBUS_SYSTEM_BUS_ADDRESS=\(bus.address)")
    }

    deinit { logind.stop() }

    /// Suspends the machines together, each as soon as its daemon allows it.
    static func shut(_ lids: [Lid]) async throws {
        for lid in lids { try await lid.awaitInhibitors(["sleep delay"]) }
        for lid in lids { lid.logind.prepareForSleep(true) }
        for lid in lids {
            try await lid.awaitInhibitors([])
            try lid.host.vanish()
        }
    }

    func open() async throws {
        try host.lab.plug(host.number)
        host.resume()
        logind.prepareForSleep(false)
        try await awaitInhibitors(["sleep delay"])
    }

    private func awaitInhibitors(_ expected: [String]) async throws {
        try await eventually("\(host) holds the inhibitors \(expected)", within: .seconds(5)) {
            logind.inhibitors == expected
        }
    }
}
