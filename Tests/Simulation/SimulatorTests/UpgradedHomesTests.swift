import Foundation
import Newsroom
import Replication
import Storage
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Real homes of format 1 on simulated machines, started in every order.
@Suite(.long) struct UpgradedHomesTests {
    private static let orders = [
        [0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0],
    ]

    private func machines(_ archive: String) throws -> (Simulation, [Boot]) {
        let directory = try Release("d7f7a53").unpack(archive)
        defer { try? FileManager.default.removeItem(at: directory) }
        var options = Options(seed: 1, faults: .none)
        options.signatures = .ed25519
        let simulation = Simulation(options)
        let boots = try (1...3).map { number in
            let home = try Home.open(at: directory.path + "/home\(number)")
            let boot = try home.repository().load(
                member: home.identity.member, newsroom: home.newsroom)
            var disk = Disk(facts: boot.facts, newsroomKey: boot.newsroomKey)
            disk.apply(
                [.ceiling(boot.ceiling)] + boot.ownClaims.map { .ownClaim($0, written: .unknown) })
            for (article, terms) in boot.promises {
                disk.apply(terms.map { .promise(article, $0.key, $0.value) })
            }
            _ = simulation.addHost(
                identity: home.identity, newsroom: home.newsroom, disk: disk, signatures: .ed25519)
            return boot
        }
        return (simulation, boots)
    }

    @Test(arguments: ["advisory", "quorum", "eventful"], orders)
    func `upgraded homes connect in any order, keep their tokens and can claim`(
        archive: String, order: [Int]
    ) throws {
        let (simulation, boots) = try machines(archive)
        let hosts = order.map { simulation.hosts[$0] }
        let fresh = try ArticleID("fresh")
        for host in hosts {
            simulation.start(host)
            simulation.run(.seconds(8))
            // Two of the three are a majority, with or without the founder.
            guard host === hosts[1] else { continue }
            simulation.ask(.claim(fresh, ClaimDetails(), offline: false), host)
            simulation.run(.seconds(3))
            #expect(
                hosts[0].process?.state.locking.claims.lock(of: fresh)?.claim.member == host.member)
        }
        // In this archive the third machine was off while its article was taken over and released.
        let taken = try ArticleID("taken")
        let held = boots.flatMap(\.ownClaims).filter { $0.isHeld && $0.article != taken }
        try #require(held.count >= 2)
        for host in hosts {
            let state = try #require(host.process?.state)
            #expect(
                state.peers.membersHere.count == 3 && state.locking.claims.lock(of: taken) == nil)
            #expect(state.roster.members.values.count { $0.admission != nil } == 2)
            #expect(state.facts.voters.decided.count == (archive == "advisory" ? 0 : 2))
            for claim in held {
                let lock = state.locking.claims.lock(of: claim.article)
                #expect(lock?.claim.id == claim.id && lock?.condition == .held, "\(claim.article)")
            }
        }
        let loser = simulation.hosts[2]
        let lost = boots[2].ownClaims.filter { $0.article == taken }
        #expect(lost.count == (archive == "eventful" ? 1 : 0))
        #expect(lost.allSatisfy { loser.disk.holdsNotice(of: $0.id) })
    }
}
