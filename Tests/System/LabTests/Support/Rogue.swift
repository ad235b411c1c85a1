import Foundation
import TestSupport
import Testing

/// The rogue is a Python peer that violates the protocol and shares no code with the daemon. Its
/// attacks are functions of `rogue/stranger.py` and `rogue/member.py`.
extension Host {
    /// Debian's own Python, which has the packages that `scripts/bootstrap` installs. It leaves no
    /// compiled files beside the sources.
    private static let rogue = ["/usr/bin/python3", "-B", "Tests/System/LabTests/rogue"]

    /// Runs an attack from this host, and waits until it has finished.
    @discardableResult
    func attack(_ name: String, _ arguments: String...) throws -> Outcome {
        let outcome = try run(Self.rogue + [name] + arguments)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "the attack \(name) could not be made: \(outcome)")
        }
        return outcome
    }

    /// Returns the public key of this host's member.
    func memberID() throws -> String {
        guard let own = try who().first(where: \.isSelf) else {
            throw NotAsExpected(description: "\(self) is no member")
        }
        return own.member
    }

    /// Starts an attack in the background.
    func begin(_ name: String, _ arguments: String...) throws -> Child {
        try Command.start(
            ["scripts/lab", "exec", "\(number)"] + Self.rogue + [name] + arguments,
            lab: lab.name, output: log, errors: log)
    }
}

/// A packet capture of a host's network interface.
struct Recording {
    let file: URL
    private let process: Child

    init(on host: Host) async throws {
        let file = host.directory.appendingPathComponent("frames-\(UUID())")
        self.file = file
        process = try host.begin("record", file.path)
        try await eventually("\(host) records", within: .seconds(5)) {
            FileManager.default.fileExists(atPath: file.path)
        }
    }

    /// Stops the capture, and returns the bytes of all frames.
    func end() throws -> Data {
        process.send(SIGTERM)
        guard process.wait() == .exit(0) else {
            throw NotAsExpected(description: "the recording failed")
        }
        return try Data(contentsOf: file)
    }
}

extension Lab {
    /// Verifies the invariants between Ada on host 1 and Grace on host 2: they converge, see every
    /// lock in time, only one of them may save, and tokens increase.
    func expectSound() async throws {
        let asked = ContinuousClock.now
        let ada = try #require(try self[1].claim("sound").lock)
        #expect(ContinuousClock.now - asked < .seconds(5))
        #expect(try await agreeOnLock(of: "sound", within: .promptly).holder.editor == "Ada")
        let refusal = try self[2].byline("claim", "sound")
        #expect(refusal.status == 3, "\(refusal)")
        #expect(try self[1].check("sound", nil) == 0 && self[2].check("sound", nil) == 3)
        let grace = try #require(try self[2].take("sound").lock)
        #expect(grace.token > ada.token)
        try await eventually("Ada may not save any more", within: .promptly) {
            try self[1].check("sound", ada) == 3
        }
        #expect(try self[2].check("sound", grace) == 0)
        try await agree(within: .seconds(10))
    }
}
