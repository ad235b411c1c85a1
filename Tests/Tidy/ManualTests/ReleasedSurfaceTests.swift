import APITestSupport
import Foundation
import TestSupport
import Testing

/// Runs `scripts/release/check-surface`: what the last release offered to programs is still there.
@Suite(.long, .timeLimit(.minutes(5))) struct ReleasedSurfaceTests {
    private static let script = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("../../../scripts/release/check-surface").standardized.path

    private static let parts =
        ["commands", "api", "swift"] + (NodeJS.runsTests() ? ["javascript"] : [])

    private func check(_ arguments: [String]) async throws -> Command.Outcome {
        // The Swift modules are beside the tests, also when the shipped programs are tested.
        let modules = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent()
        let build = (arguments.last == "swift" ? modules : Programs.directory).path
        return try await Command(["env", "BYLINE_BIN=\(build)", Self.script] + arguments).result()
    }

    /// Checks an invented release that consists of `files`.
    private func check(_ part: String, files: [String: String]) async throws -> Command.Outcome {
        let releases = TestServer.freshHome()
        defer { try? FileManager.default.removeItem(atPath: releases) }
        try FileManager.default.createDirectory(
            atPath: releases + "/v0", withIntermediateDirectories: true)
        for (name, text) in files {
            try text.write(toFile: "\(releases)/v0/\(name)", atomically: true, encoding: .utf8)
        }
        return try await check(["--releases", releases, part])
    }

    @Test(arguments: parts)
    func `the surface of the last release still exists`(part: String) async throws {
        try await expectUnchanged(part)
    }

    /// This part runs real daemons, whose answers depend on their timers.
    @Test(.timed)
    func `released exit codes and fields still exist, and a missing one is named`() async throws {
        try await expectUnchanged("behavior")
        try await expectRemovalReported("behavior")
    }

    private func expectUnchanged(_ part: String) async throws {
        let result = try await check([part])
        #expect(result.status == 0, "\(result.output)\(result.errors)")
    }

    /// For each part: a file with items that exist and items that do not, and the report.
    private static let removals: [String: (file: String, text: String, gone: [String])] = [
        "commands": (
            "commands.txt", "byline check\t--token= --ticket=\nbyline steal\tcommand\n",
            ["byline check: --ticket=", "byline steal: command"]
        ),
        "api": (
            "openapi.yaml",
            """
            paths:
              /v1/gone: { get: { responses: {} } }
              /v1/status:
                get:
                  parameters: [{ name: verbose, in: query }]
                  responses:
                    '200':
                      content:
                        application/json:
                          schema: { properties: { mood: {}, name: {}, pid: { type: string } } }
            """,
            [
                "GET /v1/gone: route", "GET /v1/status answer.mood: field",
                "GET /v1/status answer.pid: type:string", "GET /v1/status: query:verbose",
            ]
        ),
        "behavior": (
            "behavior.txt", "claim refused\texit:3 exit:9 text mood\n",
            ["claim refused: exit:9", "claim refused: mood"]
        ),
        "javascript": (
            "javascript.txt", "byline-redux\tcreateByline createGone\n",
            ["byline-redux: createGone"]
        ),
        "swift": (
            "swift.txt",
            """
            Lock.token\textension Lock { func PROBE() { let _: UInt64 = token } }
            Lock.term\textension Lock { func PROBE() { let _: String = term } }
            Gone\ttypealias PROBE = Gone
            """,
            ["Gone", "Lock.term"]
        ),
    ]

    @Test(arguments: parts)
    func `a missing item fails the check, and is named`(part: String) async throws {
        try await expectRemovalReported(part)
    }

    private func expectRemovalReported(_ part: String) async throws {
        let removal = try #require(Self.removals[part])
        let result = try await check(part, files: [removal.file: removal.text])
        let report = removal.gone.map { "v0: is gone; restore it: \(part): \($0)\n" }.joined()
        #expect(result.status == 1 && result.output == report, "\(result)")
    }

    @Test(arguments: [("--ticket=", 0), ("--token=", 1)] as [(String, Int32)])
    func `an exception permits a removed item, and an unneeded exception fails the check`(
        option: String, status: Int32
    ) async throws {
        let files = [
            "commands.txt": "byline check\t\(option)\n",
            "exceptions.txt": "# A reason.\ncommands: byline check: \(option)\n",
        ]
        #expect(try await check("commands", files: files).status == status)
    }

    @Test func `a directory without surface files fails the check`() async throws {
        let result = try await check("commands", files: [:])
        #expect(result.status == 1 && result.errors.contains("has no surface files"), "\(result)")
    }
}
