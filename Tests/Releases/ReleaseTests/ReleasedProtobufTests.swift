import Foundation
import TestSupport
import Testing

/// A released field number or enum number keeps its meaning, or is reserved.
@Suite struct ReleasedProtobufTests {
    @Test("released numbers keep their meaning", arguments: Release.withProtobuf)
    func unchanged(release: Release) throws {
        let current = try ProtobufNumbers(in: Checkout.url("Sources/Daemon/Wire"))
        #expect(try ProtobufNumbers(in: release.directory).violations(in: current) == [])
    }

    @Test(
        "a number that is reused, retyped or dropped is reported",
        arguments: [
            ("uint64 floor = 2;", "uint64 ceiling = 2;", "Presence 2"),
            ("uint64 floor = 2;", "fixed64 floor = 2;", "Presence 2"),
            ("uint64 floor = 2;", "repeated uint64 floor = 2;", "Presence 2"),
            ("uint64 floor = 2;", "oneof limit { uint64 floor = 2; }", "Presence 2"),
            ("uint64 floor = 2;", "uint64 floor = 9;", "Presence 2"),
            ("uint64 floor = 2;", "", "Presence 2"),
            ("Twin twin = 9;", "Activity twin = 9;", "Beacon 9"),
            ("ROLE_ADMIN = 2;", "ROLE_GUEST = 2;", "Role 2"),
            ("ROLE_ADMIN = 2;", "ROLE_ADMIN = 3;", "Role 2"),
            ("ROLE_ADMIN = 2;", "", "Role 2"),
            ("message Envelope {", "message Packet {", "Envelope"),
        ])
    func breakingChange(old: String, new: String, reported: String) throws {
        let violations = try ProtobufNumbers(in: Release("ea0776c").directory)
            .violations(in: edited(old, new))
        #expect(violations.count == 1)
        #expect(violations.first?.hasPrefix("byline.v1.\(reported) ") == true)
    }

    @Test(
        "new numbers and reserved numbers are accepted",
        arguments: [
            ("uint64 floor = 2;", "uint64 floor = 2; string version = 9;"),
            ("uint64 floor = 2;", "reserved 2;"),
            ("ROLE_ADMIN = 2;", "ROLE_ADMIN = 2; ROLE_GUEST = 3;"),
            ("ROLE_ADMIN = 2;", "reserved 2;"),
        ])
    func compatibleChange(old: String, new: String) throws {
        let released = try ProtobufNumbers(in: Release("ea0776c").directory)
        #expect(try released.violations(in: edited(old, new)) == [])
    }

    @Test("a number that a release reserved stays reserved")
    func reservation() throws {
        let field = "uint64 floor = 2;"
        let released = try edited(field, "reserved 2, 10 to 12;")
        #expect(try released.violations(in: edited(field, "reserved 2, 9 to 10, 11 to 20;")) == [])
        #expect(try released.violations(in: edited(field, "reserved 2, 10, 12;")).count == 1)
        #expect(
            try released.violations(in: edited(field, "\(field) reserved 10 to 12;")).count == 1)
    }

    @Test("a release without a .proto file is an error")
    func missingFile() {
        #expect(throws: NotAsExpected.self) {
            try ProtobufNumbers(in: Release("d7f7a53").directory)
        }
    }

    /// The numbers of ea0776c's `byline.proto` after one replacement in its text.
    private func edited(_ old: String, _ new: String) throws -> ProtobufNumbers {
        let file = Release("ea0776c").directory.appendingPathComponent("byline.proto")
        let parts = try String(contentsOf: file, encoding: .utf8).components(separatedBy: old)
        try #require(parts.count == 2, "`\(old)` must occur once")
        let directory = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: directory) }
        try Data(parts.joined(separator: new).utf8)
            .write(to: directory.appendingPathComponent("byline.proto"))
        return try ProtobufNumbers(in: directory)
    }
}
