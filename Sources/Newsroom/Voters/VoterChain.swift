public import Replication

/// Who votes, and what the voters have said about who votes next: a pure function of the facts,
/// whatever order they came in.
///
/// A roster alone cannot tell who votes. A minority that admits newcomers, unheard by the others,
/// would be a second majority. So a majority of the voters agrees on the next ones, with
/// single-decree Paxos for each configuration (Lamport, "Paxos Made Simple", 2001). A claim is safe
/// through the change as in Vertical Paxos (Lamport, Malkhi and Zhou, PODC 2009): the majority that
/// decides has sealed the old configuration first, and hands on what it promised there.
///
/// A seal is for a ballot, not for a proposal. Were it for good, two of four voters could seal for
/// one proposal and two for another, and no claim would ever be acknowledged again.
///
/// What a voter says is a fact. So it is on disk before it leaves, comes to everybody, and needs no
/// messages of its own; and whoever holds the facts can tell what was decided, without asking. Once
/// it is decided, of all that was said a majority's acceptances stay.
///
/// Who was removed since does not matter: what a majority decided stands. Only if a majority lied,
/// or lost its disks, can two configurations follow one. Then the line goes on that more of the
/// present members have accepted, so that no key of former days, such as the founder's, moves it.
/// The recovery key decides alone, for the day on which a majority is lost.
public struct VoterChain: Hashable, Sendable {
    /// A configuration that was decided.
    public struct Decided: Hashable, Sendable {
        /// The fact that says it.
        public let id: FactID
        /// What it says.
        public let configuration: Configuration
    }

    /// A voter's seal, with the stamp of its fact.
    struct Sealed: Hashable, Sendable {
        let seal: Seal
        let stamp: LamportStamp
    }

    /// All configurations, from the founder's on; empty where no majorities are needed.
    public private(set) var decided: [Decided] = []
    /// Who is to vote next: the members for good, or the first voters until they are ratified.
    public private(set) var called: [MemberID] = []
    /// The facts on which the chain rests.
    private(set) var counted: Set<FactID> = []
    /// Whether all vote who are to, and nothing is being decided.
    private(set) var isSettled = true
    /// What the current voters said last about the next configuration.
    private(set) var seals: [MemberID: Sealed] = [:]
    private(set) var acceptances: [MemberID: Acceptance] = [:]
    private(set) var proposed: [FactID: Configuration] = [:]
    private var format1 = Format1Roster()

    /// Nobody votes.
    static let none = VoterChain()

    private init() {}

    /// Judges `facts`, among which is `founding`; `called` are the members for good.
    init(founding: Fact, _ genesis: Genesis, facts: [FactID: Fact], called: [MemberID]) {
        func first(_ voters: [MemberID]) -> Decided {
            Decided(id: founding.id, configuration: Configuration(previous: nil, voters: voters))
        }
        format1 = Format1Roster(genesis, founding, facts: facts)
        let lines = VoterLines(
            facts, recovery: MemberID(genesis.recoveryKey), members: called, format1: format1)
        let line = lines.line(after: first([founding.author]))
        let second = line.decided.last?.configuration
        let ratified = second.flatMap { format1.isRatification($0) ? $0.voters : nil }
        decided = [first(ratified ?? format1.voters)] + line.decided.reversed()
        counted = line.evidence
        self.called = isUnratified ? format1.voters : called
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
                // Of two at one ballot, as a copied key says them, all take the same.
                if last.map({ ($0.ballot, $0.next) < (acceptance.ballot, acceptance.next) }) ?? true
                {
                    acceptances[fact.author] = acceptance
                }
            default: continue
            }
        }
        isSettled = seals.isEmpty && !isChangeDue
    }

    /// Whether the next configuration is to be decided.
    var isChangeDue: Bool { isUnratified || current?.configuration.voters != called }

    private var isUnratified: Bool { decided.count == 1 && format1.needsRatification }

    /// The configuration that counts now; nil where no majorities are needed.
    public var current: Decided? { decided.last }

    /// Whether a member's acks count, as soon as nothing is being decided.
    public func includes(_ member: MemberID) -> Bool {
        current?.configuration.includes(member) ?? false
    }

    /// Whether a voter acknowledges nothing until the next configuration is decided.
    public func isSealed(by voter: MemberID) -> Bool { seals[voter] != nil }

    /// Whether a ballot has begun, and has no outcome yet.
    package var isDeciding: Bool { !seals.isEmpty }

    /// Whether the next one after this configuration was decided.
    func isPast(_ configuration: FactID) -> Bool {
        decided.dropLast().contains { $0.id == configuration }
    }

    /// Which configuration an ack is of, from the founder's on; one not known yet comes last.
    func place(of ack: Ack) -> Int {
        decided.lastIndex { $0.id.digest == ack.rosterDigest } ?? decided.count
    }

    /// Whether these acks certify a claim: those of a majority of one configuration, the claimant
    /// among them if it votes.
    ///
    /// A certificate stays good whoever votes later. But a configuration certifies nothing above
    /// the floor of the next one: or whoever has the keys of former voters could take any article.
    package func certifies(_ certificate: Certificate, _ claim: Claim) -> Bool {
        guard let first = certificate.acks.first else { return false }
        let (id, isFormat1) = (first.rosterDigest, first.format1Newsroom != nil)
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
}
