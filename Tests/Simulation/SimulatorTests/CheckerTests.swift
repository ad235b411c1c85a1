import Redux
import Replication
import TestSupport
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import Simulator

/// Shows that every checker can fail. Where no bug is planted, a test damages a node's state.
@Suite(.long) struct CheckerTests {
    private static let withoutPlantedBug: [Invariant] = [
        .sameState, .oneHolder, .revivals, .voters, .history, .claimState,
    ]

    @Test func `every invariant has a planted bug or a negative test`() {
        let covered = PlantedBug.allCases.map(\.invariant) + Self.withoutPlantedBug
        #expect(Set(covered) == Set(Invariant.allCases))
    }

    @Test(arguments: withoutPlantedBug)
    func `a checker reports a state that violates its invariant`(invariant: Invariant) throws {
        var options = Options(seed: 1, policy: invariant == .voters ? .quorum : .advisory)
        options.hasHistory = true
        let simulation = Simulation(options)
        // The oracle would report most damage first.
        switch invariant {
        case .sameState: simulation.watch(with: [SameState()])
        case .claimState: simulation.watch(with: [ClaimState()])
        default: simulation.watch(with: [OneHolder(), Revivals(), Voters()])
        }
        let runner = StepRunner(simulation)
        func play(_ steps: String...) throws {
            for step in steps {
                runner.perform(try Step(line: "0 \(step)"))
                simulation.run(.seconds(5))
            }
        }
        try play("found members=3 invited=4", "claim n0 @story")
        let ada = simulation.hosts[0]
        let grace = simulation.hosts[1]
        let claim = try #require(ada.heldClaims.first)
        try #require(simulation.violation == nil)
        switch invariant {
        case .sameState: try replaceClaim(of: ada.member, with: claim, on: grace, in: simulation)
        case .oneHolder:
            let id = StampID(lamport: claim.id.lamport, member: MemberID(.zero))
            let foreign = Claim(article: claim.article, id: id, term: claim.term.next)
            try replaceClaim(of: id.member, with: foreign, on: grace, in: simulation)
        case .claimState:
            // The acks of her lock remain. The checker samples the actions.
            try replaceClaim(of: ada.member, with: nil, on: ada, in: simulation)
            for _ in 0..<100 { simulation.dispatch(.gathered, to: ada) }
        case .revivals:
            try play("stop n0", "take n1 @story", "release n1 @story")
            simulation.observe(.settled)
            try replaceClaim(of: grace.member, with: nil, on: grace, in: simulation)
            simulation.observe(.settled)
        case .voters:
            // The run ends before the voters have included the newcomer.
            runner.perform(.member(.join))
            for _ in 0..<5_000 where simulation.violation == nil {
                simulation.run(.milliseconds(1))
                simulation.observe(.finished)
            }
        default:
            try play("isolate n1", "release n0 @story")
            HistoryCheck(simulation: simulation).run()
        }
        #expect(simulation.violation?.invariant == invariant)
    }

    /// Changes a node's lock table behind its replica. The new claim counts as not established.
    private func replaceClaim(
        of member: MemberID, with claim: Claim?, on host: Host, in simulation: Simulation
    ) throws {
        var state = try #require(host.process?.state)
        state.locking.mutableClaims.lockTable.set(
            member, to: claim.map { Contender(claim: $0, isEstablished: false) },
            for: try ArticleID("story"), under: LockPolicy.advisory.rules)
        host.process = Process(
            run: host.runs, store: Store(state, reducer: NewsroomReducer(signing: host.signer)),
            packets: PacketCodec(
                newsroom: host.newsroom, member: host.member, verifier: simulation.verifier,
                memory: VerifiedStatements()))
        simulation.observe(.reduced(host, .gathered, []))
    }
}
