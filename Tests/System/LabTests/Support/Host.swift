import Foundation
import TestSupport
import Testing

/// One lab host: a machine with an editor's daemon.
final class Host: CustomStringConvertible {
    let number: Int
    let lab: Lab
    /// `$BYLINE_HOME` on this host.
    let home: URL
    /// Arguments of env(1) for the daemons that start from now on, such as `BYLINE_PORT=7950`.
    var environment: [String] = []
    /// The first three numbers of the address at which the office reaches this host.
    var subnet = "10.77.0"
    private var daemon: Child?

    var description: String { "host-\(number)" }
    var address: String { "\(subnet).\(number)" }
    /// The lab's directory of this host.
    var directory: URL { home.deletingLastPathComponent() }
    /// The log file of the host's daemons.
    var log: URL { directory.appendingPathComponent("bylined.log") }

    init(_ number: Int, of lab: Lab) throws {
        self.number = number
        self.lab = lab
        let home = try lab.run("exec", "\(number)", "printenv", "BYLINE_HOME").lastWord
        self.home = URL(fileURLWithPath: home, isDirectory: true)
    }

    /// Runs a command on this host.
    func run(_ command: String...) throws -> Outcome {
        try run(command)
    }

    /// Runs a command, given as an array, on this host.
    func run(_ command: [String], seconds: Int = Command.limitSeconds) throws -> Outcome {
        try Command.lab(lab.name, ["exec", "\(number)"] + command, seconds: seconds)
    }

    /// Runs the CLI on this host.
    func byline(_ arguments: String...) throws -> Outcome {
        try Command.lab(lab.name, ["exec", "\(number)", "byline"] + arguments)
    }

    /// Runs the CLI and expects it to succeed.
    @discardableResult
    func succeed(_ arguments: String...) throws -> Outcome {
        let outcome = try Command.lab(lab.name, ["exec", "\(number)", "byline"] + arguments)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "byline \(arguments) on \(self): \(outcome)")
        }
        return outcome
    }
}

// The daemon's lifecycle.
extension Host {
    /// Starts the daemon and doesn't wait for it.
    func launch(_ options: String...) throws {
        try launch(options)
    }

    /// Starts the daemon and waits until it answers.
    func start(_ options: String...) async throws {
        try launch(options)
        try await eventually("\(self)'s daemon answers", within: .seconds(5)) {
            _ = try status()
            return true
        }
    }

    /// Starts the daemon with an array of options, and doesn't wait for it.
    func launch(_ options: [String]) throws {
        precondition(daemon?.isRunning != true, "\(self) runs a daemon already")
        daemon = try Command.start(
            ["scripts/lab", "exec", "\(number)", "env"] + environment + ["bylined"] + options,
            lab: lab.name, output: log, errors: log)
    }

    /// Starts a daemon that is expected to fail, and waits until it exits.
    func startInVain(_ options: String...) async throws -> Outcome {
        try await startInVain(options)
    }

    /// Starts a daemon that is expected to fail, with an array of options.
    func startInVain(_ options: [String]) async throws -> Outcome {
        let file = directory.appendingPathComponent("vain-\(UUID()).log")
        let process = try Command.start(
            ["scripts/lab", "exec", "\(number)", "bylined"] + options, lab: lab.name,
            output: file, errors: file)
        try await eventually("\(self)'s daemon gives up", within: .seconds(5)) {
            !process.isRunning
        }
        guard case .exit(let status) = process.wait() else {
            throw NotAsExpected(description: "the daemon crashed: \(try Command.text(of: file))")
        }
        return Outcome(status: status, output: "", errors: try Command.text(of: file))
    }

    /// Kills the daemon with SIGKILL to simulate a crash.
    func crash() {
        daemon?.send(SIGKILL)
        daemon?.wait()
        daemon = nil
    }

    /// Pauses the daemon, as when its machine is suspended.
    func suspend() { daemon?.send(SIGSTOP) }

    /// Resumes a paused daemon.
    func resume() { daemon?.send(SIGCONT) }

    /// Stops the daemon with SIGTERM, and expects exit status 0.
    func stop(line: Int = #line, file: String = #fileID) async throws {
        guard let process = daemon else { return }
        process.send(SIGTERM)
        try await eventually(
            "\(self)'s daemon stops", within: .seconds(5), line: line, file: file
        ) { !process.isRunning }
        daemon = nil
        #expect(process.wait() == .exit(0))
    }

    /// The daemon's process id.
    var pid: Int32? { daemon?.pid }

    /// False if a daemon that the test started has exited unexpectedly.
    var isUnharmed: Bool { daemon?.isRunning ?? true }
}

// An editor's commands.
extension Host {
    func claim(_ article: String, _ options: String...) throws -> LockAnswer {
        try ask(["claim", article, "--json"] + options)
    }

    func release(_ article: String) throws -> LockAnswer {
        try ask(["release", article, "--json"])
    }

    func take(_ article: String) throws -> LockAnswer {
        try ask(["take", article, "--yes", "--json"])
    }

    /// Waits until this host sees an editor hold an article.
    func hears(_ article: String, of editor: String) async throws {
        try await eventually("\(self) hears that \(editor) has it", within: .promptly) {
            try lock(article).map { $0.holder.editor == editor && $0.state != "pending" } == true
        }
    }

    /// Waits until this host's claim survives a crash. It is reported before it is on disk.
    func stores(_ article: String) async throws {
        try await eventually("\(self) has stored \(article)") {
            try lock(article)?.established == true
        }
    }

    /// The exit status of `byline check`.
    func check(_ article: String, _ lock: Lock?) throws -> Int32 {
        let named = lock.map { ["--token", "\($0.token)", "--claim", $0.claim] } ?? []
        return try Command.lab(
            lab.name, ["exec", "\(number)", "byline", "check", article] + named
        ).status
    }

    /// Returns the unseen notices, and marks them as seen unless `--keep` is passed.
    func notices(_ options: String...) throws -> [Event] {
        try ask(["notices", "--json"] + options)
    }

    /// Returns the names of the voters (policy `quorum`).
    func voters() throws -> [String] {
        let members: [Voter] = try ask(["members", "--json"])
        return members.filter { $0.votes == true }.map(\.editor).sorted()
    }

    func history(_ article: String) throws -> HistoryAnswer {
        try ask(["history", article, "--json"])
    }

    func watch(_ options: String...) async throws -> Watch { try await Watch(self, options) }

    private func ask<Answer: Decodable>(_ arguments: [String]) throws -> Answer {
        let outcome = try Command.lab(lab.name, ["exec", "\(number)", "byline"] + arguments)
        return try outcome.decoded()
    }
}
