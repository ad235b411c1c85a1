import Newsroom
import Testing

@testable import Simulator

/// What a claim costs, in counts that hold on any machine: whoever makes it dearer sees it here.
@Suite struct ClaimCostTests {
    /// Of a thousand members three are on: what each does is the same, and the run is short.
    @Test(arguments: [(2, 2), (8, 8), (64, 64), (1_000, 3)])
    func aClaimCostsEachOtherMemberTwoVerificationsHoweverManyThereAre(
        members: Int, running: Int
    ) throws {
        let cost = try ScaleRun(nodes: members, running: running).measureClaim()
        #expect(cost.signatures == 2, "the claim, and that it is established")
        #expect(cost.verifications == 2)
        // The claimant writes its claim, and that it is established. Another member writes its
        // promise, and its copy of the claim once or twice.
        #expect((2...3).contains(cost.transactions))
        #expect(cost.datagrams <= members + 1)
        #expect(cost.bytes <= members * 3_000, "\(cost)")
    }

    /// Each of so few members has a link to the claimant; among more, some acks are relayed.
    @Test(arguments: [3, 8])
    func underQuorumLinksCarryOnlyTheAcks(members: Int) throws {
        let cost = try ScaleRun(nodes: members, policy: .quorum).measureClaim()
        #expect(cost.signatures == members + 1, "the claim, the others' acks, the certified claim")
        #expect(cost.verifications == 2 + members / 2 + 1, "\(cost)")
        #expect(cost.frames < members, "\(cost)")
        #expect(cost.bytes <= members * 500, "\(cost)")
    }
}
