import Newsroom
import Simulator
import TestSupport
import Testing

/// Seeded runs in which editors work under faults. Once the faults stop, the newsroom must
/// converge.
@Suite(.long) struct RandomRunTests {
    @Test(arguments: Seeds.of(1...4), [LockPolicy.advisory, .quorum])
    func `a run with all kinds of faults violates no invariant`(seed: UInt64, policy: LockPolicy) {
        play(Options(seed: seed, policy: policy, faults: .all))
    }

    @Test(arguments: Seeds.of(1...2), [LockPolicy.advisory, .quorum])
    func `a run with crashes and restored old disks violates no invariant`(
        seed: UInt64, policy: LockPolicy
    ) {
        play(Options(seed: seed, policy: policy, faults: [.identity, .process]))
    }

    @Test(arguments: [FaultKinds.none, .network, .process, .disk, .byzantine])
    func `a run with a single kind of fault violates no invariant`(faults: FaultKinds) {
        play(Options(seed: 1, faults: faults))
    }

    @Test(arguments: Seeds.of(1...4), [LockPolicy.advisory, .quorum])
    func `a run with sessions and all kinds of faults violates no invariant`(
        seed: UInt64, policy: LockPolicy
    ) {
        var options = Options(seed: seed, policy: policy, faults: .all)
        options.hasSessions = true
        play(options)
    }

    @Test(arguments: Seeds.of(1...4), [LockPolicy.advisory, .quorum])
    func `a run with waiting editors and all kinds of faults violates no invariant`(
        seed: UInt64, policy: LockPolicy
    ) {
        var options = Options(seed: seed, policy: policy, faults: .all)
        options.hasLines = true
        play(options)
    }

    @Test(arguments: [
        PlantedBug.forkOfRunsUnreported, .offerIgnored, .exclusiveClaimShared, .revisionNotCompared,
        .answerBeforeSending,
    ])
    func `a planted bug is detected within 30 seeds`(bug: PlantedBug) {
        let found = PlantedSearch.find(bug, seeds: 1...30)
        #expect(found?.violation.invariant == bug.invariant)
    }

    @Test(arguments: Seeds.of(1...2), [LockPolicy.advisory, .quorum])
    func `a run with agents and all kinds of faults violates no invariant`(
        seed: UInt64, policy: LockPolicy
    ) {
        var options = Options(seed: seed, policy: policy, faults: .all)
        options.hasAgents = true
        play(options)
    }

    @Test(arguments: Seeds.of(1...3), [LockPolicy.advisory, .quorum])
    func `a year with staff turnover violates no invariant`(seed: UInt64, policy: LockPolicy) {
        var options = Options(seed: seed, policy: policy, faults: .none)
        options.isWorkingYear = true
        play(options)
    }

    /// An editor records the CMS's newest revision as her own while its author is away. When that
    /// author's earlier save arrives, she gets a false notice of a fork, and `check` refuses the
    /// newest text.
    @Test func `recording an absent colleague's revision blocks no save`() {
        var options = Options(seed: 712_700_676, policy: .advisory, faults: .all)
        options.isWorkingWeek = true
        let violation = Run.play(options).violation
        withKnownIssue {
            #expect(violation?.what == nil)
        } matching: { _ in
            violation?.invariant == .usefulness
        }
    }

    private func play(_ options: Options) {
        let outcome = Run.play(options)
        let kind = "\(options.policy), faults \(options.faults.rawValue)"
        #expect(outcome.violation == nil, "seed \(options.seed), \(kind)")
        #expect(outcome.actions > 0)
    }
}
