import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct BadInput {
        @Test("a home that is not writable, or too long for a socket, is a clear error")
        func badHome() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                // Root ignores permission bits, but cannot write to a read-only file system.
                let readOnly = lab[1].directory.appendingPathComponent("read-only").path
                #expect(try lab[1].run("mkdir", readOnly).status == 0)
                #expect(
                    try lab[1].run("mount", "-t", "tmpfs", "-o", "ro", "tmpfs", readOnly).status
                        == 0)
                let founding = try lab[1].byline(
                    "init", "Paper", "--name", "Ada", "--home", readOnly)
                #expect(founding.status != 0)
                #expect(founding.errors.contains(readOnly), "\(founding)")
                let tooLong = lab[1].directory.path + "/" + String(repeating: "x", count: 100)
                for home in [readOnly, tooLong] {
                    let outcome = try await lab[1].startInVain("--home", home)
                    #expect(outcome.status != 0)
                    #expect(outcome.errors.contains(home), "\(outcome)")
                }
                #expect(try lab[1].byline("who", "--home", tooLong).errors.contains("socket"))
                #expect(try lab[1].claim("still at work").outcome == "held")
            }
        }

        @Test("a home open to other users is refused until the suggested command is run")
        func looseHome() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                try await lab[1].stop()
                let home = lab[1].home.path
                for (mode, file) in [("0777", home), ("0666", home + "/byline.sqlite")] {
                    #expect(try lab[1].run("chmod", mode, file).status == 0)
                    let outcome = try await lab[1].startInVain()
                    #expect(outcome.status == 1 && outcome.errors.contains(file), "\(outcome)")
                    let words = outcome.errors.components(separatedBy: "`")
                    try #require(words.count == 3, "\(outcome)")
                    #expect(try lab[1].run("sh", "-c", words[1]).status == 0)
                }
                try await lab[1].start()
                #expect(try lab[1].claim("at work").outcome == "held")
            }
        }

        @Test("other processes of the user cannot read the daemon's memory; root can query it")
        func memory() async throws {
            try await Lab.with(hosts: 1) { lab in
                let host = lab[1]
                let user = "4711"
                // /run is private to this host, and all its users can access it.
                let home = "/run/editor"
                #expect(try host.run("install", "-d", "-o", user, "-m", "700", home).status == 0)
                let asEditor = ["setpriv", "--reuid", user, "--regid", user, "--clear-groups"]
                let founding = ["byline", "init", "Gazette", "--name", "Ada", "--home", home]
                #expect(try host.run(asEditor + founding).status == 0)
                let daemon = try Command.start(
                    ["scripts/lab", "exec", "1"] + asEditor + ["bylined", "--home", home],
                    lab: lab.name, output: host.log, errors: host.log)
                defer { daemon.send(SIGTERM) }
                try await eventually("it answers", within: .seconds(5)) {
                    try host.byline("status", "--home", home).status == 0
                }
                // The /proc files of a non-dumpable process belong to root (proc(5)).
                let owner = try host.run("stat", "-c", "%u", "/proc/\(daemon.pid)/mem")
                #expect(owner.output == "0\n", "\(owner)")
            }
        }

        @Test("a second daemon on one home is refused and names the first")
        func secondDaemon() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                let pid = try #require(lab[1].pid)
                #expect(try lab[1].status().pid == pid)
                let outcome = try await lab[1].startInVain()
                #expect(outcome.status != 0)
                #expect(outcome.errors.contains("\(pid)"), "\(outcome)")
                #expect(try lab[1].claim("still at work").outcome == "held")
            }
        }

        @Test("a damaged database is refused and left unchanged", arguments: Damage.allCases)
        func damagedDatabase(_ damage: Damage) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                #expect(try lab[1].claim("kept").outcome == "held")
                try await lab[1].stop()
                let database = lab[1].home.appendingPathComponent("byline.sqlite")
                let whole = try Data(contentsOf: database)
                let damaged = damage.applied(to: whole)
                try damaged.write(to: database)

                let outcome = try await lab[1].startInVain()
                #expect(outcome.status == (damaged.isEmpty ? 1 : 78))
                #expect(outcome.errors.contains(database.path), "\(outcome)")
                #expect(
                    try Data(contentsOf: database) == damaged,
                    "a damaged file is for people to save")

                try whole.write(to: database)
                try await lab[1].start()
                try await eventually("nothing is lost", within: .seconds(5)) {
                    let lock = try lab[1].lock("kept")
                    return lock?.holder.isSelf == true && lock?.state == "held"
                }
            }
        }

        enum Damage: CaseIterable {
            case garbage, cutInHalf

            func applied(to file: Data) -> Data {
                switch self {
                case .garbage: Data(repeating: 0xa5, count: file.count)
                case .cutInHalf: file.prefix(file.count / 2)
                }
            }
        }
    }
}
