import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// `byline peers` without a daemon that could dial. The lab tests it with one.
@Suite(.long) final class PeersCommandTests: Sendable {
    private let home = TestServer.freshHome()
    private var file: String { home + "/config.toml" }

    deinit { try? FileManager.default.removeItem(atPath: home) }

    private func peers(_ arguments: String...) async throws -> Command.Outcome {
        try await Command.run(["peers"] + arguments, home: home)
    }

    private func write(_ text: String, to path: String, mode: Int = 0o640) throws {
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }

    private func text() throws -> String { try String(contentsOfFile: file, encoding: .utf8) }

    @Test func `addresses are stored, listed and removed`() async throws {
        #expect(try await peers().output.hasPrefix("No addresses are configured."))
        #expect(try await peers().output.contains("`byline who"))
        let added = try await peers("add", "Hub", "fd00::1", "hub:7947")
        #expect(
            added.output == """
                Added hub:7947 to \(file).
                Added [fd00::1]:7947 to \(file).
                No daemon is running. The change applies when it starts.

                """)
        #expect(try await peers("add", "HUB").output.hasPrefix("hub:7947 is already in"))
        #expect(try text() == "peer = [\"hub:7947\", \"[fd00::1]:7947\"]\n")
        let listed = try await peers("--json").decoded([ConfiguredPeer].self)
        #expect(listed.map(\.address) == ["hub:7947", "[fd00::1]:7947"])
        #expect(listed.map(\.state.rawValue) == ["unknown", "unknown"])
        let left = try await peers("remove", "fd00:0::1", "--json").decoded([ConfiguredPeer].self)
        #expect(left.map(\.address) == ["hub:7947"])
    }

    @Test func `a failed command leaves the configuration file unchanged`() async throws {
        let original = "peer = \"hub:7950\"\n"
        try write(original, to: file)
        let invalid = try await peers("add", "good", "http://bad")
        #expect(invalid.status == 64 && invalid.errors.contains("it is a URL"))
        let unknown = try await peers("remove", "hub:7950", "hub")
        #expect(unknown.status == 1)
        #expect(
            unknown.errors == "byline: hub:7947 is not a configured address; choose from hub:7950\n"
        )
        let many = try await Command.run(["peers", "add"] + (1...64).map { "h\($0)" }, home: home)
        #expect(many.status == 64 && many.errors.contains("at most 64"), "\(many)")
        try write(original, to: file, mode: 0o400)
        let locked = try await peers("add", "good")
        #expect(locked.status == 1 && locked.errors.contains("read-only"), "\(locked)")
        #expect(try text() == original)
    }

    @Test func `a file at its size limit can lose an address, but not gain one`() async throws {
        let start = "peer = [\"hub:7947\"]\n#"
        let full = start + String(repeating: "x", count: 65_535 - start.count) + "\n"
        try write(full, to: file)
        let refused = try await peers("add", "second")
        #expect(refused.status == 1 && refused.errors.contains("64 KiB"), "\(refused)")
        #expect(try text() == full)
        #expect(try await peers("remove", "hub").status == 0)
    }

    @Test func `a file with an error is reported and left alone`() async throws {
        try write("prot = 1\n", to: file)
        let outcome = try await peers("add", "hub")
        #expect(outcome.status == 1 && outcome.errors.contains("did you mean port?"))
        #expect(try text() == "prot = 1\n")
    }

    @Test func `a linked file stays linked and keeps its mode`() async throws {
        let target = home + "/dotfile"
        try write("port = 7950\n", to: target)
        try FileManager.default.createSymbolicLink(atPath: file, withDestinationPath: "dotfile")
        #expect(try await peers("add", "hub").status == 0)
        #expect(try FileManager.default.destinationOfSymbolicLink(atPath: file) == "dotfile")
        #expect(try text() == "port = 7950\npeer = [\"hub:7947\"]\n")
        let mode = try FileManager.default.attributesOfItem(atPath: target)[.posixPermissions]
        #expect((mode as? NSNumber)?.intValue == 0o640)
    }

    @Test func `simultaneous changes are all stored`() async throws {
        let script = #"for n in 1 2 3 4; do "$0" peers add "hub$n" & done; wait"#
        _ = try await Command([], home: home, script: script).result()
        #expect(try await peers("--json").decoded([ConfiguredPeer].self).count == 4)
    }

    @Test func `a variable that overrides the file is reported`() async throws {
        let script = #"BYLINE_PEER=other:1 exec "$0" "$@""#
        let added = try await Command(["peers", "add", "hub"], home: home, script: script).result()
        #expect(added.errors.contains("started with $BYLINE_PEER ignores the addresses in"))
        #expect(!added.output.contains("applies when it starts"))
    }
}
