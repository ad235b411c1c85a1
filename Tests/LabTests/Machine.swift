import Foundation
import TestSupport

/// An editor's Debian with a systemd of its own, as `scripts/machine` boots it.
struct Machine {
    private let name = ProcessInfo.processInfo.environment["LAB_NAME"] ?? "t\(getpid())"

    /// Whether this machine lets us boot one.
    static let isAvailable =
        (try? Command.run("\(Command.root.path)/scripts/machine", "check")) != nil

    /// Boots one, hands it to `body`, and ends it whatever happens.
    static func with(_ body: (Machine) async throws -> Void) async throws {
        let machine = Machine()
        try machine.succeed("up")
        defer { _ = try? machine.run(["down"]) }
        try await body(machine)
    }

    /// Runs `scripts/machine`.
    func run(_ arguments: [String]) throws -> Outcome {
        try Command(
            ["timeout", "120", "scripts/machine"] + arguments, in: Command.root,
            environment: environment
        ).outcome()
    }

    /// The same, and expects it to go well; gives what was printed.
    @discardableResult
    func succeed(_ arguments: String...) throws -> String {
        let outcome = try run(arguments)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "scripts/machine \(arguments): \(outcome)")
        }
        return outcome.output
    }

    /// Runs a shell command as root, in the machine's copy of the checkout.
    @discardableResult
    func administer(_ command: String) throws -> String {
        try succeed("exec", "bash", "-ec", command)
    }

    /// Logs an editor in and runs a command in the shell of that login.
    func login(_ editor: String, _ command: String) throws -> Outcome {
        try run(["login", editor, command])
    }

    /// Starts a command in a login that lasts as long as it.
    func start(_ editor: String, _ command: String, output: URL) throws -> Child {
        try Command.start(
            ["scripts/machine", "login", editor, command], lab: name, output: output,
            errors: output)
    }

    private var environment: [String: String] {
        ProcessInfo.processInfo.environment.merging([
            "LAB_NAME": name, "BYLINE_BIN": Programs.directory.path,
            // Nobody downloads this package.
            "DPKG_DEB_COMPRESSOR_TYPE": "none", "DEBIAN_FRONTEND": "noninteractive",
        ]) { $1 }
    }
}
