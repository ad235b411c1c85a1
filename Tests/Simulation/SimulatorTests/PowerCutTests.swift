import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

@Suite(.long) struct PowerCutTests {
    @Test func `a notice that survives a power cut has the claim that caused it`() throws {
        let article = try ArticleID("budget")
        let cluster = Cluster.office(2)
        let ada = cluster[0]
        let grace = cluster[1]
        cluster.leaveNoticesUnseen()
        ada.claim(article)
        cluster.run(.seconds(3))
        var details = ClaimDetails()
        details.skipsYield = true
        grace.ask(.take(article, details, offline: false, .confirmed))
        var random = SplitMix64(seed: 1)
        var hasNotice = false
        for _ in 0..<300 {
            cluster.run(.milliseconds(5))
            var disk = ada.disk
            disk.losePower(using: &random)
            let boot = disk.boot(member: ada.member, newsroom: ada.newsroom)
            hasNotice = !boot.notices.isEmpty
            let hasClaim = boot.memory.peerEntries.contains { $0.key == .claim(article) }
            try #require(hasClaim || !hasNotice)
        }
        #expect(hasNotice)
    }
}
