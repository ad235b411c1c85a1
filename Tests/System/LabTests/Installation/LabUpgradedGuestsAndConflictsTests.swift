import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Current programs on a released home with a signed-in guest and an open conflict.
    @Suite struct UpgradedGuestsAndConflicts {
        private struct Shown: Decodable {
            let guest: SignIn
            let merge: Merge
        }

        private struct SignIn: Decodable {
            let url, token, member, claim: String
        }

        private struct Merge: Decodable, Equatable {
            let revision, text, base: String
        }

        private static let archive = "guest-and-conflict"
        private static let patience = Duration.seconds(90)

        /// Unused tokens and locks expire, so this makes the seat look recently used.
        private static let markUsed = """
            import json, pathlib, sqlite3, sys, time
            file = pathlib.Path(sys.argv[1], "seats/seats.json")
            registry = json.loads(file.read_text())
            seat, = registry["seats"]
            token, = seat["tokens"]
            token["expires"] = time.strftime("%FT%T.000Z", time.gmtime(time.time() + 86400))
            file.write_text(json.dumps(registry))
            with sqlite3.connect(file.parent / seat["directory"] / "byline.sqlite") as database:
                database.execute("UPDATE meta SET last_alive = ?", [int(time.time() * 1000)])
            """

        @Test("a guest's old token still works, and she still holds her article")
        func oldToken() async throws {
            try await withUpgradedHomes { lab, shown in
                var mia = Guest(on: lab[2], url: shown.guest.url, token: shown.guest.token)
                try await eventually("the gateway admits her", within: Self.patience) {
                    try mia.send("GET", "/v1/locks").status == 200
                }
                let answer = try mia.claim("weather")
                #expect(answer.status == 200, "\(answer)")
                try await eventually("a colleague sees both of her locks", within: Self.patience) {
                    let old = try lab[2].lock("interview")
                    let new = try lab[2].lock("weather")
                    return old?.claim == shown.guest.claim
                        && new?.holder.member == shown.guest.member
                }
                mia.token = String(mia.token.reversed())
                let refusal = try mia.send("GET", "/v1/locks")
                #expect(refusal.status == 401, "\(refusal)")
            }
        }

        @Test("an open conflict still merges from its base")
        func openConflict() async throws {
            try await withUpgradedHomes { lab, shown in
                let file = "/srv/Articles/harbour.md"
                let merge: Merge = try lab[1].succeed("merge", file, "--yes", "--json").decoded()
                #expect(merge == shown.merge)
                let text = try lab[1].run("cat", file).output
                #expect(text == "The bridge opens in June.\n\nIt has cost five million.\n")
                let files = try lab[1].run("ls", "/srv/Articles").output
                #expect(files == "harbour.md\n")
                let conflicts: [ReleasedHomes.Conflict] = try lab[1].succeed("conflicts", "--json")
                    .decoded()
                #expect(conflicts.isEmpty)
            }
        }

        /// Runs `body` for each release that has the archive, once its two daemons are connected.
        private func withUpgradedHomes(_ body: (Lab, Shown) async throws -> Void) async throws {
            let releases = Release.all.filter { $0.has(Self.archive) }
            try #require(!releases.isEmpty)
            for release in releases {
                let directory = try release.unpack(Self.archive)
                defer { try? FileManager.default.removeItem(at: directory) }
                let json = try Data(contentsOf: directory.appendingPathComponent("shown.json"))
                let shown = try JSONDecoder().decode(Shown.self, from: json)
                try Command.run("python3", "-c", Self.markUsed, "\(directory.path)/home1")
                try await Lab.with(hosts: 2) { lab in
                    try lab.run("exec", "1", "mount", "--bind", directory.path, "/srv")
                    for host in lab.hosts {
                        try ReleasedHomes.copyHome(from: directory, to: host)
                        try host.launch(ReleasedHomes.daemonOptions)
                    }
                    try await eventually("the daemons are connected", within: Self.patience) {
                        try lab.hosts.allSatisfy { try $0.status().connectivity == "connected" }
                    }
                    try await body(lab, shown)
                }
            }
        }
    }
}

extension Guest {
    /// A browser that has signed in earlier.
    fileprivate init(on machine: Host, url: String, token: String) {
        self.machine = machine
        self.url = url
        self.token = token
    }
}
