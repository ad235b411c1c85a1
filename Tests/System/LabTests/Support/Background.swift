import Foundation
import TestSupport

/// A `byline` command that runs in the background.
struct Background {
    private let process: Child
    private let output: URL
    private let errors: URL

    /// Starts the command on a host without waiting for it.
    init(_ host: Host, _ arguments: String...) throws {
        let name = "byline-\(UUID())"
        output = host.directory.appendingPathComponent("\(name).out")
        errors = host.directory.appendingPathComponent("\(name).err")
        process = try Command.start(
            ["scripts/lab", "exec", "\(host.number)", "byline"] + arguments, lab: host.lab.name,
            output: output, errors: errors)
    }

    var isRunning: Bool { process.isRunning }

    /// The standard error so far.
    var said: String { (try? Command.text(of: errors)) ?? "" }

    /// The standard output so far.
    var told: String { (try? Command.text(of: output)) ?? "" }

    /// Waits until the command exits, and returns its outcome.
    func end(within limit: Duration = .promptly) async throws -> Outcome {
        try await eventually("byline ends (it said \(said))", within: limit) { !process.isRunning }
        let status: Int32
        switch process.wait() {
        case .exit(let code): status = code
        case .signal(let number): status = 128 + number
        }
        return Outcome(status: status, output: try Command.text(of: output), errors: said)
    }

    func send(_ signal: Int32) { process.send(signal) }
}
