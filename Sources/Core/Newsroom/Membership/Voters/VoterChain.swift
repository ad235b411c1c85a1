public import Replication

/// The decided voter configurations and the state of the ballot for the next one. It is a pure
/// function of the facts, independent of their arrival order.
///
/// The roster alone cannot determine the voters: an isolated minority could admit newcomers and
/// become a second majority. A majority of the voters therefore agrees on the next voters, using
/// single-decree Paxos for each configuration (Lamport, "Paxos Made Simple", 2001). Claims stay
/// safe across the change as in Vertical Paxos (Lamport, Malkhi and Zhou, PODC 2009): the deciding
/// majority first seals the old configuration, and passes on the promises that it made there.
///
/// A seal applies to a ballot, not to a proposal. If it were permanent, two of four voters could
/// seal for one proposal and two for another, and no claim would ever be acknowledged again.
///
/// Every Paxos message is a fact. It is therefore durable before it is sent, reaches every member
/// and needs no message type of its own, and any node can derive the decision from the facts alone.
/// After a decision, only a majority's acceptances are kept.
///
/// A majority's decision stays valid even if its voters are removed later. A configuration can have
/// two successors only if a majority lied or lost its disks. In that case the branch that more
/// current members accepted wins, so that a former key, such as the founder's, cannot redirect the
/// chain. The recovery key can decide alone, in case a majority is lost.
public struct VoterChain: Hashable, Sendable {
    /// A configuration that was decided.
    public struct Decided: Hashable, Sendable {
        /// The fact that contains the configuration.
        public let id: FactID
        public let configuration: Configuration
    }

    /// A voter's seal, with the stamp of its fact.
    package struct Sealed: Hashable, Sendable {
        package let seal: Seal
        let stamp: LamportStamp
    }

    /// All configurations, starting with the founder's. It is empty if the policy needs no
    /// majorities.
    public private(set) var decided: [Decided] = []
    /// The intended next voters: the permanent members, or the first voters until they are
    /// ratified.
    public private(set) var targetVoters: [MemberID] = []
    /// The facts that the chain depends on.
    private(set) var counted: Set<FactID> = []
    /// Whether the current voters are the intended ones and no ballot is in progress.
    package private(set) var isSettled = true
    /// Each current voter's latest seal for the next configuration.
    package private(set) var seals: [MemberID: Sealed] = [:]
    private(set) var acceptances: [MemberID: Acceptance] = [:]
    private(set) var proposed: [FactID: Configuration] = [:]
    private var format1 = Format1Roster()

    static let none = VoterChain()

    private init() {}

    /// Evaluates `facts`, which include `founding`. `called` lists the permanent members.
    init(founding: Fact, _ genesis: Genesis, facts: [FactID: Fact], called: [MemberID]) {
        func first(_ voters: [MemberID]) -> Decided {
            Decided(id: founding.id, configuration: Configuration(previous: nil, voters: voters))
        }
        format1 = Format1Roster(genesis, founding, facts: facts)
        let lines = VoterBranches(
            facts, recovery: MemberID(genesis.recoveryKey), members: called, format1: format1)
        let line = lines.branch(after: first([founding.author]))
        let second = line.decided.last?.configuration
        let ratified = second.flatMap { format1.isRatification($0) ? $0.voters : nil }
        decided = [first(ratified ?? format1.voters)] + line.decided.reversed()
        counted = line.evidence
        self.targetVoters = isUnratified ? format1.voters : called
        let current = decided[decided.count - 1]
        // order-free: the newest of each author
        for fact in facts.values where fact.succeeding == current.id {
            switch fact.body {
            case .configuration(let next): proposed[fact.id] = next
            case .seal(let seal)
            where current.configuration.includes(fact.author)
                && seal.open.size <= NewsroomLimits.openClaimBytes:
                let last = seals[fact.author]
                if last.map({ ($0.seal.ballot, $0.stamp) < (seal.ballot, fact.lamport) }) ?? true {
                    seals[fact.author] = Sealed(seal: seal, stamp: fact.lamport)
                }
            case .acceptance(let acceptance) where current.configuration.includes(fact.author):
                let last = acceptances[fact.author]
                // A copied key can sign two acceptances in one ballot. Every node picks the same
                // one.
                if last.map({ ($0.ballot, $0.next) < (acceptance.ballot, acceptance.next) }) ?? true
                {
                    acceptances[fact.author] = acceptance
                }
            default: continue
            }
        }
        isSettled = seals.isEmpty && !isChangeDue
    }

    var isChangeDue: Bool { isUnratified || current?.configuration.voters != targetVoters }

    private var isUnratified: Bool { decided.count == 1 && format1.needsRatification }

    /// The current configuration, or nil if the policy needs no majorities.
    public var current: Decided? { decided.last }

    /// Returns whether a member is a current voter, even if a ballot suspends its acks.
    public func includes(_ member: MemberID) -> Bool {
        current?.configuration.includes(member) ?? false
    }

    /// Returns whether a voter has stopped acknowledging claims until the next configuration is
    /// decided.
    public func isSealed(by voter: MemberID) -> Bool { seals[voter] != nil }

    /// Whether a ballot has started and is still undecided.
    package var isDeciding: Bool { !seals.isEmpty }

    /// Returns whether a configuration's successor has been decided.
    func isPast(_ configuration: FactID) -> Bool {
        decided.dropLast().contains { $0.id == configuration }
    }

    /// Returns the index in `decided` of an ack's configuration. An unknown configuration sorts
    /// last.
    func configurationIndex(of ack: Ack) -> Int {
        decided.lastIndex { $0.id.digest == ack.rosterDigest } ?? decided.count
    }

    /// Returns whether a certificate is valid for a claim. It needs the acks of a majority of one
    /// configuration, including the claimant's if the claimant is a voter.
    ///
    /// A certificate stays valid when the voters change. However, a configuration cannot certify a
    /// claim above the next configuration's floor. Otherwise the keys of former voters could be
    /// used to take any article.
    package func certifies(_ certificate: Certificate, _ claim: Claim) -> Bool {
        guard let first = certificate.acks.first else { return false }
        let id = first.rosterDigest
        let isFormat1 = first.format1Newsroom != nil
        guard
            let place = isFormat1
                ? decided.indices.first : decided.lastIndex(where: { $0.id.digest == id })
        else { return false }
        let configuration = decided[place].configuration
        guard configuration.isAboveFloor(claim) else { return false }
        if place + 1 < decided.count {
            let end = decided[place + 1].configuration.floor
            guard claim.id.lamport <= end, claim.term.number <= end.value else { return false }
        }
        if isFormat1 { return certificate.establishes(claim, among: format1.eligible) }
        let voters = Set(
            certificate.acks.filter { $0.rosterDigest == id && $0.acknowledges(claim) }
                .map(\.member))
        return configuration.hasMajority(in: voters)
            && (voters.contains(claim.member) || !configuration.includes(claim.member))
    }

    /// Returns whether an ack is its member's first, or is from a later configuration than the
    /// stored one. If two acks of one claim could replace each other, they would be relayed
    /// forever.
    package func isNewerAck(_ ack: Ack, besides held: Ack?) -> Bool {
        guard let held else { return true }
        return configurationIndex(of: held) < configurationIndex(of: ack)
    }

    /// Returns the configuration under which a member acknowledges claims; nil if it does not.
    package func votingConfiguration(of member: MemberID) -> Configuration? {
        guard includes(member), !isSealed(by: member) else { return nil }
        return current?.configuration
    }
}
