import TestSupport
import Testing

// Newsrooms that span WireGuard tunnels, and what their editors expect of them.
extension Lab {
    private static let editors = ["Ada", "Grace", "Linus", "Ken", "Barbara"]
    private static let patience = Duration.seconds(30)

    /// Hosts 4 and 5 are at a second site. Only host 4 is given an address in the office.
    static func withSecondSite(policy: String, _ body: (Lab) async throws -> Void) async throws {
        try await with(hosts: editors.count) { lab in
            try lab.moveToSecondSite(4, 5)
            try await lab.connect([lab[4]], policy: policy)
            try await body(lab)
        }
    }

    /// Hosts 3 to 5 are in three homes, and reach only host 1.
    static func withHomeOffices(policy: String, _ body: (Lab) async throws -> Void) async throws {
        try await with(hosts: editors.count) { lab in
            for number in 3...5 { try lab.moveHome(number, hub: 1) }
            try await lab.connect([lab[3], lab[4], lab[5]], policy: policy)
            try await body(lab)
        }
    }

    /// Joins everybody over the tunnels, starts the daemons, and then adds the peer as documented.
    private func connect(_ remote: [Host], policy: String) async throws {
        try await found(Self.editors, policy: policy)
        for host in hosts { try await host.start() }
        for host in remote { try host.followManual("byline peers add") }
        try await awaitEverybody()
        if policy == "quorum" { try await vote(within: Self.patience) }
    }

    private func awaitEverybody() async throws {
        try await meet(within: Self.patience)
        try await eventually("all are connected", within: Self.patience) {
            try hosts.allSatisfy { try $0.status().connectivity == "connected" }
        }
    }

    /// Ends an outage, and waits until everybody sees everybody again.
    func restoreTunnel() async throws {
        try run("tunnel", "up")
        try await awaitEverybody()
    }

    /// Claims an article, and waits until the claim is established.
    func establish(_ article: String, by host: Host) async throws {
        let answer = try host.claim(article, "--wait", "10s")
        #expect(answer.outcome == "held", "\(answer.text)")
        try await awaitEstablished(article, at: host)
    }

    /// Waits until a host holds an article, and its claim is established and seen by all. Under
    /// `quorum` the count ends at the majority in the certificate.
    func awaitEstablished(_ article: String, at host: Host) async throws {
        let needed = try host.status().policy == "quorum" ? hosts.count / 2 + 1 : hosts.count
        try await eventually("all have seen \(host)'s \(article)", within: Self.patience) {
            guard let lock = try host.lock(article) else { return false }
            guard lock.holder.isSelf, lock.state == "held", lock.established,
                let seen = lock.seenBy, seen.count >= needed, seen.of == hosts.count
            else { throw NotAsExpected(description: "\(lock)") }
            return true
        }
        _ = try await agreeOnLock(of: article, within: Self.patience)
    }

    /// Waits until a host shows a lock as orphaned.
    func awaitOrphan(_ article: String, at host: Host) async throws {
        try await eventually("\(article) is orphaned at \(host)", within: .seconds(40)) {
            try host.lock(article)?.state == "orphaned"
        }
    }

    /// Passes an article between two editors by a take-over and an ask. Nobody may seem absent.
    func workTogether(_ one: Host, _ other: Host) async throws {
        let watches = [try await one.watch(), try await other.watch()]
        defer { for watch in watches { watch.end() } }
        try await establish("story", by: one)
        #expect(try other.byline("claim", "story").status == 3)

        try other.succeed("take", "story", "--yes")
        try await awaitEstablished("story", at: other)
        try await watches[0].once("lost", "story")

        try one.succeed("ask", "story", "only a comma")
        try await watches[1].once("asked", "story")
        try other.succeed("answer", "story", "--give")
        try await awaitEstablished("story", at: one)

        try await steadily("everybody stays here", for: .seconds(10)) {
            for host in hosts {
                guard let absent = try host.who().first(where: { $0.state != "here" }) else {
                    continue
                }
                throw NotAsExpected(description: "\(host) sees \(absent)")
            }
            return true
        }
        for watch in watches {
            #expect(try watch.events().filter { $0.event == "memberGone" }.map(\.text) == [])
        }
    }

    /// Verifies that one of two rivals holds an article, and that the other is told so once.
    func expectOneHolder(of article: String, between one: Host, _ other: Host) async throws {
        func losses(_ host: Host) throws -> Int {
            try host.notices("--keep").count { $0.event == "lost" && $0.article == article }
        }
        try await eventually("the loser has a notice", within: Self.patience) {
            try losses(one) + losses(other) > 0
        }
        let (winner, loser) = try losses(one) == 0 ? (one, other) : (other, one)
        try await awaitEstablished(article, at: winner)
        #expect(try losses(winner) == 0 && losses(loser) == 1)
        try await winner.awaitCheck(article, "0 connected")
        #expect(try loser.checkSave(article).status == 3)
    }
}
