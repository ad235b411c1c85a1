internal import Replication

/// Searches the facts for the configurations that voters have decided.
struct VoterBranches {
    /// A sequence of decided configurations that follows a given configuration.
    struct VoterBranch {
        /// The configurations, newest first.
        var decided: [VoterChain.Decided] = []
        /// The facts that prove the decisions.
        var evidence: Set<FactID> = []
        /// The current members who accepted any of the configurations.
        var supporters: Set<MemberID> = []
        /// The stamp of the recovery key's latest decision in the branch.
        var recovered = LamportStamp.zero

        func ranks(before other: VoterBranch) -> Bool {
            (recovered, supporters.count) > (other.recovered, other.supporters.count)
        }
    }

    private let recovery: MemberID
    private let members: Set<MemberID>
    private let format1: Format1Roster
    /// Proposed configurations by predecessor, and acceptances by accepted configuration.
    private let proposals: [FactID: [Fact]]
    private let acceptances: [FactID: [(fact: Fact, acceptance: Acceptance)]]

    init(_ facts: [FactID: Fact], recovery: MemberID, members: [MemberID], format1: Format1Roster) {
        var proposals: [FactID: [Fact]] = [:]
        var acceptances: [FactID: [(fact: Fact, acceptance: Acceptance)]] = [:]
        // order-free: sorted below
        for fact in facts.values {
            switch fact.body {
            case .configuration(let next):
                if let previous = next.previous { proposals[previous, default: []].append(fact) }
            case .acceptance(let acceptance):
                acceptances[acceptance.next, default: []].append((fact, acceptance))
            default: continue
            }
        }
        self.recovery = recovery
        self.format1 = format1
        self.members = Set(members)
        self.proposals = proposals.mapValues { $0.sorted { $0.id < $1.id } }
        self.acceptances = acceptances.mapValues { accepting in
            accepting.sorted { ($0.fact.lamport, $0.fact.id) < ($1.fact.lamport, $1.fact.id) }
        }
    }

    /// Returns the branch that follows a configuration. If there are several, returns the
    /// highest-ranking one, and on a tie the one whose first fact has the lowest id.
    func branch(after last: VoterChain.Decided) -> VoterBranch {
        var best = VoterBranch()
        for fact in proposals[last.id] ?? [] {
            guard case .configuration(let next) = fact.body else { continue }
            let isRecovery = fact.author == recovery
            let isRatification = last.configuration.previous == nil && format1.isRatification(next)
            let voters = isRatification ? next : last.configuration
            guard
                let accepting = isRecovery ? [] : majority(of: voters, for: fact.id, after: last.id)
            else {
                continue
            }
            let decided = VoterChain.Decided(id: fact.id, configuration: next)
            var line = branch(after: decided)
            line.decided.append(decided)
            line.evidence.formUnion([fact.id] + accepting.map(\.id))
            line.supporters.formUnion(accepting.map(\.author).filter(members.contains))
            if isRecovery { line.recovered = max(line.recovered, fact.lamport) }
            if best.decided.isEmpty || line.ranks(before: best) { best = line }
        }
        return best
    }

    /// Returns the acceptances of the first majority for `next`, or nil if there is none. They must
    /// all belong to one ballot: voters may accept the same configuration again in a later ballot,
    /// and a mix of ballots proves nothing.
    ///
    /// The author of any fact about a later configuration knew these acceptances or earlier ones,
    /// so every prefix of the facts in stamp order can be evaluated.
    private func majority(of voters: Configuration, for next: FactID, after last: FactID) -> [Fact]?
    {
        var ballots: [StampID: [Fact]] = [:]
        for (fact, acceptance) in acceptances[next] ?? []
        where acceptance.configuration == last && voters.includes(fact.author) {
            var accepting = ballots[acceptance.ballot] ?? []
            guard !accepting.contains(where: { $0.author == fact.author }) else { continue }
            accepting.append(fact)
            if accepting.count == voters.majority { return accepting }
            ballots[acceptance.ballot] = accepting
        }
        return nil
    }
}
