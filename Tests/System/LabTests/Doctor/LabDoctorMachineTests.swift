import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct DoctorMachine {
        @Test func `the doctor reports a hung daemon, bad settings and a home open to other users`()
            async throws
        {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                lab[1].suspend()
                let hung = try await lab[1].awaitFinding("daemon-hung")
                #expect(hung.commands.first == "kill -KILL \(lab[1].pid ?? 0)")
                lab[1].crash()
                try lab[1].sh(
                    #"echo 'prot = 1' > "$BYLINE_HOME/config.toml""#,
                    #"chmod 644 "$BYLINE_HOME/identity.key""#)
                let refused = try await lab[1].awaitFindings("bad-settings", "home-unusable")
                #expect(refused.findings[1].fix.contains("chmod 600"))
            }
        }

        @Test func `the doctor reports a full disk, whether or not the daemon runs`() async throws {
            try await Lab.with(hosts: 1) { lab in
                let ada = lab[1]
                try ada.sh(#"mount -t tmpfs -o size=8m,mode=700 tmpfs "$BYLINE_HOME""#)
                try ada.succeed("init", "The Daily Example", "--name", "Ada")
                // The socket is on that disk, which only the host sees.
                try ada.launch()
                try await eventually("Ada's daemon answers") {
                    try ada.byline("status").status == 0
                }
                try ada.sh(#"! cat /dev/zero > "$BYLINE_HOME/filler""#)
                _ = try ada.byline("claim", "story")
                try await ada.awaitFinding("disk-full")
                try ada.sh(#"rm "$BYLINE_HOME/filler""#)
                try await ada.awaitFindings()
                try await ada.stop()
                try ada.sh(#"! cat /dev/zero > "$BYLINE_HOME/filler""#)
                try await ada.awaitFindings("disk-full", "no-daemon")
            }
        }

        @Test func `the doctor reports a stopped watcher, and a folder that was moved away`()
            async throws
        {
            try await Lab.with(hosts: 1) { lab in
                let ada = lab[1]
                let folder = ada.directory.appendingPathComponent("Articles").path
                try ada.succeed("init", "The Daily Example", "--name", "Ada")
                try await ada.start()
                try ada.sh("mkdir \(folder)", "byline folder add \(folder) --share")
                let stopped = try await ada.awaitFinding("folder-problem")
                #expect(stopped.commands == ["byline folder watch --home \(ada.home.path)"])
                let watcher = try Command.start(
                    ["scripts/lab", "exec", "1", "byline", "folder", "watch"], lab: lab.name,
                    output: ada.log, errors: ada.log)
                defer { watcher.send(SIGKILL) }
                // The share lies on a local disk, which is a limitation and no problem.
                let check = try await ada.awaitFindings()[check: "folders"]
                #expect(check.hasPrefix("ok: 1 folder available. In Articles, Byline"), "\(check)")
                try ada.sh("mv \(folder) \(folder).moved")
                #expect(try await ada.awaitFinding("folder-problem").cause.contains(folder))
                try await ada.stop()
                try await ada.awaitFindings("no-daemon", "folder-problem")
            }
        }
    }

    @Suite struct DoctorMembers {
        @Test(.enabled(if: Lab.fakeTime != nil, "needs faketime, which scripts/test installs"))
        func `on every machine, the doctor names the one member whose clock is wrong`() async throws
        {
            try await Lab.with(hosts: 3) { lab in
                try await lab.found(["Ada", "Grace", "Linus"])
                lab[2].environment = [
                    "LD_PRELOAD=\(Lab.fakeTime ?? "")", "FAKETIME=+10m",
                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                ]
                for host in lab.hosts { try await host.start() }
                lab[2].environment = []
                let there = try await lab[1].awaitFinding("clock-skew")
                #expect(there.cause.hasPrefix("The clock of Grace on host-2 is 10 min ahead"))
                let here = try await lab[2].awaitFinding("clock-skew")
                #expect(here.cause.hasPrefix("This machine's clock is 10 min ahead"))
            }
        }

        @Test(.enabled(if: Lab.fakeTime != nil, "needs faketime, which scripts/test installs"))
        func `a month later, the only admin is told of a machine that has stayed silent`()
            async throws
        {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try await lab[1].start()
                let later = ["faketime", "-m", "--exclude-monotonic", "-f", "+31d"]
                let doctor = later + ["byline", "doctor", "--json"]
                let report: Diagnosis = try lab[1].run(doctor).decoded()
                let silent = report.findings.first { $0.code == "long-silent" }
                #expect(silent?.machines == ["Grace on host-2"])
                #expect(report.findings.contains { $0.code == "one-admin" })
            }
        }

        @Test func `the doctor reports a key copied to a second machine, and a member's removal`()
            async throws
        {
            try await Lab.with(hosts: 3) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[3].sh(#"cp -a \#(lab[2].home.path)/. "$BYLINE_HOME""#)
                for host in lab.hosts.prefix(2) { try await host.start() }
                let copy = try await lab[3].awaitFindings("no-daemon", "copied-key")
                #expect(copy.findings[1].cause.contains("the one at 10.77.0.2"))
                try await lab[3].start()
                #expect(try await lab[1].awaitFinding("copied-key").machines == ["Grace on host-2"])
                #expect(try await lab[2].awaitFinding("copied-key").cause.contains("10.77.0.3"))
                try await lab[3].stop()

                try lab[1].succeed("remove", "Grace", "--yes")
                #expect(try await lab[2].awaitFinding("daemon-warning").fix.contains("rejoin"))
            }
        }

        @Test(.enabled(if: Lab.hasPythonNode, "needs the packages that scripts/test installs"))
        func `the doctor names a member that runs another version of Byline`() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "The Daily Example", "--name", "Ada")
                try await lab[1].start()
                let member = """
                    import asyncio, sys
                    from editor import Editor
                    async def stay():
                        async with Editor(sys.argv[1], "Bo", sys.argv[2]):
                            await asyncio.Event().wait()
                    asyncio.run(stay())
                    """
                let node = try Command.start(
                    [
                        "scripts/lab", "exec", "2", "env", "PYTHONPATH=Tests/System/LabTests/node",
                        "/usr/bin/python3", "-B", "-c", member, lab[2].home.path,
                        try lab[1].succeed("invite").lastWord,
                    ], lab: lab.name, output: lab[2].log, errors: lab[2].log)
                defer { node.send(SIGKILL) }
                try await eventually("Bo is here", within: .seconds(40)) {
                    try lab[1].sees("Bo") == "here"
                }
                // This node has no listener, which the doctor may report too.
                let diagnosis = try lab[1].doctor()
                let note = diagnosis.findings[
                    try #require(diagnosis.codes.firstIndex(of: "(mixed-versions)"))]
                #expect(note.cause.contains("Bo on ") && note.cause.contains("runs python"))
            }
        }
    }
}

extension Lab {
    /// The library that shifts a program's clock.
    fileprivate static let fakeTime = ["x86_64", "aarch64"]
        .map { "/usr/lib/\($0)-linux-gnu/faketime/libfaketimeMT.so.1" }
        .first(where: FileManager.default.fileExists)

    fileprivate static let hasPythonNode =
        (try? Command.run("/usr/bin/python3", "-c", "import cryptography, google.protobuf")) != nil
        && FileManager.default.isExecutableFile(atPath: "/usr/bin/protoc")
}
