import Newsroom
import TestSupport
import Testing

@testable import Simulator

/// The cost of a claim, in counts that do not depend on the machine, to catch regressions.
@Suite(.long) struct ClaimCostTests {
    /// Only three of the thousand members run. Each does the same work, and the test stays short.
    @Test(arguments: [(2, 2), (8, 8), (64, 64), (1_000, 3)])
    func `a claim costs each colleague two verifications in a newsroom of any size`(
        members: Int, running: Int
    ) throws {
        let cost = try ScaleRun(nodes: members, running: running).measureClaim()
        #expect(cost.signatures == 2, "the claim, and that it is established")
        #expect(cost.verifications == 2)
        // The claimant writes its claim, and then that it is established. Every other member writes
        // its promise, and its copy of the claim once or twice.
        #expect((2...3).contains(cost.transactions))
        #expect(cost.datagrams <= members + 1)
        #expect(cost.bytes <= members * 3_000, "\(cost)")
    }

    /// With so few members, each has a link to the claimant. With more, some acks are relayed.
    @Test(arguments: [3, 8])
    func `under quorum, a claim sends each colleague two entries and gets one ack over links`(
        members: Int
    )
        throws
    {
        let cost = try ScaleRun(nodes: members, policy: .quorum).measureClaim()
        #expect(cost.signatures == members + 1, "the claim, the others' acks, the certified claim")
        #expect(cost.verifications == 2 + members / 2 + 1, "\(cost)")
        #expect(cost.frames <= 3 * (members - 1), "\(cost)")
        #expect(cost.bytes <= members * 1_500, "\(cost)")
    }
}
