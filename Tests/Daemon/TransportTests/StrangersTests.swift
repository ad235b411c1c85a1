import NIOCore
import Newsroom
import Replication
import TestSupport
import Testing

@testable import Transport

/// Tests the resource limits for non-members, and that members have separate ones.
struct StrangersTests {
    @Test(.timed)
    func `links to non-members are limited separately from links to members`() async throws {
        let ada = try Node()
        let ben = try Node()
        try await Node.running(ada, ben) {
            let strangers = try await strangers(NewsroomLimits.strangersLinks, at: ada)
            let onceMore = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            try await eventually("the refusal") { !onceMore.isOpen }
            try await eventually("the drop") { !ada.drops.isEmpty }
            #expect(
                ada.drops == [.tooManyStrangers], "the handshake must not count again as failed")
            #expect(ada.linksUp.count == strangers.count && strangers.allSatisfy(\.isOpen))
            _ = try await ben.link(to: ada.endpoint)
            try await eventually("the member's link") { ada.linksUp.count == strangers.count + 1 }
        }
    }

    @Test(.timed)
    func `non-member links from one host are evicted to make room for another host`()
        async throws
    {
        let ada = try Node()
        try await Node.running(ada) {
            let strangers = try await strangers(NewsroomLimits.strangersLinks, at: ada)
            let first = try #require(ada.linksUp.first)
            let newcomer = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client(), from: "127.0.0.2")
            try await eventually("its link") { ada.linksUp.count == strangers.count + 1 }
            try await eventually("the end of the oldest") {
                ada.linksDown == [first] && !strangers[0].isOpen
            }
            #expect(newcomer.isOpen)
        }
    }

    @Test(.timed)
    func `idle connections from one host do not lock other hosts out`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            for _ in 0..<TransportLimits.inboundHandshakes {
                _ = try await Stranger.connect(to: ada.endpoint)
            }
            _ = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client(), from: "127.0.0.2")
            try await eventually("its link") { ada.linksUp.count == 1 }
        }
    }

    @Test(.timed)
    func `a non-member's frames after the first few are delayed until it is a member`()
        async throws
    {
        let ada = try Node()
        try await Node.running(ada) {
            let credentials = Credentials()
            let newcomer = try await Stranger.connect(
                to: ada.endpoint, tls: try credentials.client())
            let all = (0...UInt8(TransportLimits.strangersFrames)).map { [$0] }
            newcomer.write(all.flatMap { [0, 0, 0, 1] + $0 })
            try await eventually("the first") { ada.frames == all.dropLast() }
            // A later frame on another link proves that the last frame is being held.
            let other = try await Stranger.connect(
                to: ada.endpoint, tls: try Credentials().client())
            other.write([0, 0, 0, 1, 99])
            try await eventually("the other's") { ada.frames.last == [99] }
            #expect(ada.frames.count == all.count)
            try await ada.know([ada.member, try credentials.member])
            try await eventually("the last") { ada.frames.last == all.last }
        }
    }

    @Test(.timed)
    func `a paused link delivers its frames and its close only after it is resumed`() async throws {
        let ada = try Node()
        let ben = try Node()
        try await Node.running(ada, ben) {
            let link = try await ben.link(to: ada.endpoint)
            try await eventually("the far side") { ada.linksUp.count == 1 }
            let inward = try #require(ada.linksUp.first)
            try await ada.call { $0.hold(inward) }
            try await ben.call { transport in
                transport.send([1], to: link)
                transport.send([2], to: link)
                transport.close(link, reason: "all is said")
            }
            let other = try await ben.link(to: ada.endpoint)
            try await ben.call { $0.send([3], to: other) }
            try await eventually("the other link's frame") { ada.frames == [[3]] }
            #expect(ada.linksDown.isEmpty)
            try await ada.call { $0.release(inward, after: 0) }
            try await eventually("the end") { ada.linksDown == [inward] }
            #expect(ada.frames == [[3], [1], [2]])
        }
    }

    @Test(.timed)
    func `when a member opens too many links, its oldest one is closed`() async throws {
        let ada = try Node()
        try await Node.running(ada) {
            let credentials = Credentials()
            try await ada.know([ada.member, try credentials.member])
            for count in 1...TransportLimits.linksPerMember + 1 {
                _ = try await Stranger.connect(to: ada.endpoint, tls: try credentials.client())
                try await eventually("link \(count)") { ada.linksUp.count == count }
            }
            try await eventually("the end of the oldest") {
                ada.linksDown == Array(ada.linksUp.prefix(1))
            }
            #expect(ada.drops == [.tooManyLinksOfMember])
        }
    }

    @Test func `a new link displaces one from the host with the most, if that host has two more`() {
        #expect(FairShare.displaced(by: "b", among: ["a", "a", "a"]) == 0)
        #expect(FairShare.displaced(by: "b", among: ["b", "a", "a", "a"]) == 1)
        #expect(FairShare.displaced(by: "a", among: ["a", "a", "a"]) == nil)
        #expect(FairShare.displaced(by: "b", among: ["b", "a", "a"]) == nil)
        #expect(FairShare.displaced(by: "d", among: ["a", "b", "c"]) == nil)
    }

    @Test func `non-members must wait once they have used up a second's quota of signature checks`()
    {
        let start = NIODeadline.uptimeNanoseconds(60_000_000_000)
        var budget = StrangerRateLimiter()
        budget.spend(TransportLimits.strangersVerifications, on: "a", at: start)
        #expect(budget.wait(at: start) == nil)
        budget.spend(TransportLimits.strangersVerifications / 2, on: "a", at: start)
        #expect(budget.wait(at: start) == .milliseconds(500))
        #expect(budget.wait(at: start + .milliseconds(500)) == nil)
        // After an idle minute, the budget is still only one second's worth.
        let later = start + .seconds(60)
        budget.spend(TransportLimits.strangersVerifications * 2, on: "b", at: later)
        #expect(budget.wait(at: later) == .seconds(1))
    }

    @Test func `of waiting non-members, the one whose host caused the least work is served first`()
    {
        let now = NIODeadline.uptimeNanoseconds(60_000_000_000)
        var budget = StrangerRateLimiter()
        budget.spend(TransportLimits.strangersVerifications + 1, on: "a", at: now)
        #expect(budget.isOverdrawn(by: "a", at: now) && !budget.isOverdrawn(by: "b", at: now))
        for _ in 0..<3 { budget.spendHandshake(on: "b", at: now) }
        #expect(budget.leastCostly(of: ["a", "a", "b", "b"]) == 2)
        #expect(budget.leastCostly(of: ["a", "b", "c"]) == 2)
        #expect(budget.leastCostly(of: []) == nil)
    }

    /// Opens `count` links, each from a different non-member.
    private func strangers(_ count: Int, at node: Node) async throws -> [Stranger] {
        var strangers: [Stranger] = []
        for _ in 0..<count {
            strangers.append(
                try await Stranger.connect(to: node.endpoint, tls: try Credentials().client()))
            try await eventually("a stranger's link", within: .generous) {
                node.linksUp.count == strangers.count
            }
        }
        return strangers
    }
}
