import Foundation
import TestSupport

/// An editor's Debian system with its own systemd, booted by `scripts/machine`.
struct Machine {
    private let name = ProcessInfo.processInfo.environment["LAB_NAME"] ?? "t\(getpid())"

    /// Whether this machine can boot one.
    static let isAvailable =
        (try? Command.run("\(Command.root.path)/scripts/machine", "check")) != nil

    /// Boots a machine, runs `body`, and always shuts the machine down.
    static func with(_ body: (Machine) async throws -> Void) async throws {
        let machine = Machine()
        try machine.succeed("up")
        defer { _ = try? machine.run(["down"]) }
        try await body(machine)
    }

    /// Returns the lines of the first code block under a heading of a page in the checkout.
    static func commands(under heading: String, in page: String) throws -> [String] {
        let text = try Command.text(of: Command.root.appendingPathComponent(page))
        let section = text.components(separatedBy: "## \(heading)\n").dropFirst().first
        guard let block = section?.components(separatedBy: "```\n").dropFirst().first else {
            throw NotAsExpected(description: "\(page) has no commands under \(heading)")
        }
        return block.split(separator: "\n").map(String.init)
    }

    /// Builds and installs the package as the README says, without the recommended packages.
    func installPackage() throws {
        try administer(
            #"""
            printf 'APT::%s "%s";\n' Install-Recommends 0 Get::Assume-Yes 1 \
                >/etc/apt/apt.conf.d/99test
            """#)
        for command in try Self.commands(under: "Install", in: "README.md") {
            try administer(command)
        }
    }

    /// Runs `scripts/machine`.
    func run(_ arguments: [String]) throws -> Outcome {
        try Command(
            ["timeout", "120", "scripts/machine"] + arguments, in: Command.root,
            environment: environment
        ).outcome()
    }

    /// Runs `scripts/machine`, requires success, and returns its output.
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

    /// Runs a shell command as root, which may fail.
    func attempt(_ command: String) throws -> Outcome { try run(["exec", "bash", "-ec", command]) }

    /// Logs an editor in and runs a command in the shell of that login.
    func login(_ editor: String, _ command: String) throws -> Outcome {
        try run(["login", editor, command])
    }

    /// Starts a command in a login session that ends with the command.
    func start(_ editor: String, _ command: String, output: URL) throws -> Child {
        try Command.start(
            ["scripts/machine", "login", editor, command], lab: name, output: output,
            errors: output)
    }

    /// Runs a script in `integrations`, outside the machine.
    func play(_ script: String) async throws {
        let path = "Tests/System/LabTests/integrations/\(script).py"
        let outcome = try await Command(
            ["timeout", "400", "/usr/bin/python3", "-B", path], in: Command.root,
            environment: environment
        ).result()
        guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
    }

    private var environment: [String: String] {
        ProcessInfo.processInfo.environment.merging([
            "LAB_NAME": name, "BYLINE_BIN": Programs.directory.path,
            // The package is not distributed, so skip compression.
            "DPKG_DEB_COMPRESSOR_TYPE": "none", "DEBIAN_FRONTEND": "noninteractive",
        ]) { $1 }
    }
}
