import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// Current daemons on homes written by released versions. This suite is in the tier `--long`,
    /// so it must pass on a busy machine.
    @Suite struct Upgrades {
        private static let policies = ["advisory", "quorum"]
        private static let patience = Duration.seconds(90)

        @Test(
            "each machine alone shows its members, locks, history and notices", .timed,
            arguments: Release.opened, policies)
        func alone(release: Release, policy: String) async throws {
            try await Lab.with(hosts: 3) { lab in
                let homes = try ReleasedHomes(release, policy: policy, in: lab)
                try lab.partition([1], [2], [3])
                for host in lab.hosts {
                    let shown = try #require(homes.shown[host.number])
                    // The second start reads what the first one migrated.
                    for _ in 1...2 {
                        try await start(host)
                        #expect(try host.status().policy == policy)
                        try expect(shown, on: host) { $0.holder.isSelf }
                        try await stop(host)
                    }
                }
                #expect(homes.shown.values.contains { !$0.notices.isEmpty })
            }
        }

        @Test(
            "with the founder first, the machines meet, claim, invite and remove",
            arguments: Release.opened, policies)
        func founderFirst(release: Release, policy: String) async throws {
            try await Lab.with(hosts: 4) { lab in
                let homes = try ReleasedHomes(release, policy: policy, in: lab)
                for number in [1, 2, 3] { try await start(lab[number]) }
                try await expectReunion(in: lab, as: homes)
                try await expectWorkingNewsroom(in: lab, policy: policy)
            }
        }

        @Test(
            "with the founder last, the other two claim before it starts", .timed,
            arguments: Release.opened, policies)
        func founderLast(release: Release, policy: String) async throws {
            try await Lab.with(hosts: 4) { lab in
                let homes = try ReleasedHomes(release, policy: policy, in: lab)
                for number in [3, 2] { try await start(lab[number]) }
                try await meet([lab[2], lab[3]])
                let early = try await claim("early", on: lab[3], seenBy: [lab[2]])
                try await start(lab[1])
                try await meet([lab[1], lab[2], lab[3]])
                #expect(try lab[1].lock("early")?.claim == early.claim)
                try await expectReunion(in: lab, as: homes, besides: "early")
                try await expectWorkingNewsroom(in: lab, policy: policy)
            }
        }

        @Test(
            "with the founder second, it claims before the last machine starts",
            arguments: Release.opened, policies)
        func founderSecond(release: Release, policy: String) async throws {
            try await Lab.with(hosts: 3) { lab in
                let homes = try ReleasedHomes(release, policy: policy, in: lab)
                for number in [3, 1] { try await start(lab[number]) }
                try await meet([lab[1], lab[3]])
                let early = try await claim("early", on: lab[1], seenBy: [lab[3]])
                try await start(lab[2])
                try await expectReunion(in: lab, as: homes, besides: "early")
                #expect(try lab[2].lock("early")?.claim == early.claim)
            }
        }

        @Test("the folder is watched again, and its versions are listed and restored")
        func folders() async throws {
            var count = 0
            for release in Release.opened {
                try await Lab.with(hosts: 1) { lab in
                    let host = lab[1]
                    let homes = try ReleasedHomes(release, policy: "advisory", in: lab)
                    guard let versions = homes.shown[1]?.versions else { return }
                    count += 1
                    let file = "/srv/Articles/lead.md"
                    let settings = try Command.text(of: host.home.appending(path: "folders.json"))
                    try lab.run(
                        "exec", "1", "sh", "-ec",
                        "mount -t tmpfs none /srv; mkdir /srv/Articles; touch \(file); "
                            + "echo Articles > /srv/Articles/.byline")
                    let watcher = try Command.start(
                        ["scripts/lab", "exec", "1", "byline", "folder", "watch"], lab: lab.name,
                        output: host.log, errors: host.log)
                    defer { watcher.send(SIGKILL) }
                    try await eventually("it is watched", within: Self.patience) {
                        try Command.text(of: host.log).contains(
                            "watching Articles at /srv/Articles")
                    }
                    // The watcher adds the folder's name, and changes nothing else.
                    let now = try Command.text(of: host.home.appending(path: "folders.json"))
                    #expect(
                        now.split(separator: "\n").filter { !$0.contains(#""name""#) }
                            == settings.split(separator: "\n").filter { !$0.contains(#""name""#) })
                    #expect(try host.succeed("versions", file, "--json").decoded() == versions)
                    for version in versions {
                        let copy = try host.succeed("restore", file, version.revision).lastWord
                        #expect(try host.run("sha256sum", copy).output.hasPrefix(version.revision))
                    }
                }
            }
            #expect(count > 0)
        }

        @Test("an open conflict is listed with its texts")
        func conflicts() async throws {
            try await Lab.with(hosts: 1) { lab in
                let homes = try ReleasedHomes(Release("0.9.0"), policy: "advisory", in: lab)
                let conflicts = try #require(homes.shown[1]?.conflicts)
                let paths = try #require(conflicts.first).texts.compactMap(\.path)
                try lab.run(
                    "exec", "1", "sh", "-ec",
                    "mount -t tmpfs none /srv; mkdir /srv/Articles; cd /srv/Articles; "
                        + "echo Articles > .byline; echo Won. > \(paths[0]); "
                        + "echo Lost. > \(paths[1])")
                #expect(try lab[1].succeed("conflicts", "--json").decoded() == conflicts)
            }
        }

        @Test("a lock whose id is no longer valid is released, because no command could do so")
        func refusedID() async throws {
            let directory = try Release("d7f7a53").unpack("eventful")
            defer { try? FileManager.default.removeItem(at: directory) }
            try await Lab.with(hosts: 1) { lab in
                try ReleasedHomes.copyHome(from: directory, to: lab[1])
                try await start(lab[1])
                try await eventually("the other locks are left", within: Self.patience) {
                    let locks: [Lock] = try lab[1].succeed("locks", "--json").decoded()
                    return locks.map(\.article) == ["solo", "wanted"]
                }
                #expect(try Command.text(of: lab[1].log).contains("releasing le\u{A0}budget"))
                try lab[1].succeed("release", "--all")
            }
        }

        private func start(_ host: Host) async throws {
            try host.launch(ReleasedHomes.daemonOptions)
            try await eventually("\(host) answers", within: Self.patience) {
                try !host.isUnharmed || host.status().members > 0
            }
            try #require(host.isUnharmed, "the daemon of \(host) refused its home")
        }

        /// Gives the daemon more time to end than `Host.stop`, which then checks its exit status.
        private func stop(_ host: Host) async throws {
            kill(try #require(host.pid), SIGTERM)
            try await eventually("\(host) stops", within: Self.patience) { !host.isUnharmed }
            try await host.stop()
        }

        /// Waits until these hosts see each other and have the same state.
        private func meet(_ hosts: [Host]) async throws {
            try await eventually("\(hosts) meet", within: Self.patience) {
                try hosts.allSatisfy { try $0.who().count { $0.state == "here" } == hosts.count }
                    && Set(try hosts.map { try $0.status().stateDigest }).count == 1
            }
        }

        /// Claims an article, and waits until all these hosts show the lock as established.
        @discardableResult
        private func claim(
            _ article: String, on host: Host, seenBy others: [Host]
        ) async throws -> Lock {
            let outcome = try host.run(["byline", "claim", article, "--wait", "60s"], seconds: 90)
            try #require(outcome.status == 0, "\(outcome)")
            let lock = try #require(try host.lock(article))
            try await eventually("\(others) see the lock of \(article)", within: Self.patience) {
                try ([host] + others).allSatisfy {
                    let seen = try $0.lock(article)
                    return seen?.claim == lock.claim && seen?.established == true
                }
            }
            return lock
        }

        /// Compares what a host shows with what the release showed, for the locks that `isKnown`
        /// selects. `added` is an article that was first claimed after the upgrade.
        private func expect(
            _ shown: ReleasedHomes.Shown, on host: Host, besides added: String? = nil,
            locks isKnown: (ReleasedHomes.Lock) -> Bool
        ) throws {
            let members: Set<ReleasedHomes.Member> = try host.succeed("members", "--json").decoded()
            let locks: [ReleasedHomes.Lock] = try host.succeed("locks", "--json").decoded()
            let history: ReleasedHomes.History = try host.succeed("history", "--json").decoded()
            let notices: [ReleasedHomes.Notice] = try host.succeed("notices", "--keep", "--json")
                .decoded()
            #expect(members == Set(shown.members), "\(host)")
            // Homes since 0.3.0 also remember colleagues' locks, for seven days.
            let old = locks.filter { $0.article != added }
            #expect(old.filter(isKnown) == shown.locks.filter(isKnown), "\(host)")
            #expect(old.allSatisfy(shown.locks.contains), "\(host)")
            #expect(
                history.tenures.filter { $0.article != added } == shown.history.tenures, "\(host)")
            #expect(notices == shown.notices.filter { $0.notice != nil }, "\(host)")
        }

        /// The three old machines meet, and each holder may save under its old token.
        private func expectReunion(
            in lab: Lab, as homes: ReleasedHomes, besides added: String? = nil
        ) async throws {
            let hosts = Array(lab.hosts.prefix(3))
            try await meet(hosts)
            // A daemon that sees the others may not have synced yet, and would refuse a save.
            try await eventually("nobody is cut off", within: Self.patience) {
                try hosts.allSatisfy { try $0.status().cutOffReason == nil }
            }
            for host in hosts {
                let shown = try #require(homes.shown[host.number])
                try await eventually("\(host) shows all locks as held", within: Self.patience) {
                    try shown.locks.allSatisfy { try host.lock($0.article)?.state == "held" }
                }
                try expect(shown, on: host, besides: added) { _ in true }
                for lock in shown.locks where lock.holder.isSelf {
                    try await eventually("\(host) may save", within: Self.patience) {
                        try host.succeed(
                            "check", lock.article, "--token", "\(lock.token)", "--claim", lock.claim
                        ).status == 0
                    }
                }
            }
        }

        /// The upgraded newsroom takes an old lock over, admits host 4, and removes host 3.
        private func expectWorkingNewsroom(in lab: Lab, policy: String) async throws {
            let old = try #require(try lab[3].lock("budget"))
            #expect(try lab[3].byline("claim", "budget").status == 3)
            try lab[3].succeed("take", "budget", "--yes")
            try await eventually("the founder loses budget", within: Self.patience) {
                try lab[1].lock("budget").map { !$0.holder.isSelf && $0.token > old.token } == true
            }

            try lab[4].succeed("join", lab[1].succeed("invite").lastWord, "--name", "Newcomer")
            try await start(lab[4])
            try await meet(lab.hosts)
            if policy == "quorum" { try await lab.vote(within: Self.patience) }
            #expect(try lab[4].lock("derby")?.claim == lab[2].lock("derby")?.claim)
            try await claim("weather", on: lab[4], seenBy: lab.hosts)

            try lab[1].succeed("remove", "Editor 3", "--yes")
            let remaining = [lab[1], lab[2], lab[4]]
            try await eventually("Editor 3 is out, with its lock", within: Self.patience) {
                try remaining.allSatisfy {
                    try $0.status().members == 3 && $0.lock("budget") == nil
                }
            }
            try await claim("budget", on: lab[2], seenBy: remaining)
            try await eventually("Editor 3 cannot claim", within: Self.patience) {
                try lab[3].byline("claim", "budget").errors.contains("removed")
            }
        }
    }
}
