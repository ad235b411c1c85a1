import Replication

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

/// Voters that decide the next configuration without a store. Each has the facts that it received.
struct Assembly {
    private(set) var sets: [FactSet]
    private(set) var open: [[OpenClaim]]
    private var clocks: [UInt64]
    private var said = 0
    /// Whether voters omit what they accepted earlier, which Paxos requires them to report.
    var isForgetful = false

    /// Creates members numbered from 1. The first `voters` of them vote.
    init(members: Int, voting voters: Int) throws {
        var book = try FactBook(.quorum)
        for member in 2...members {
            try book.join(UInt8(2 * member), UInt8(member), by: 1)
        }
        sets = Array(repeating: book.roster(book.facts), count: members)
        open = Array(repeating: [], count: members)
        clocks = Array(repeating: 100, count: members)
        guard voters > 1 else { return }
        let first = FactID(FactBook.bytes(200))
        let configuration = fact(
            .configuration(
                Configuration(previous: first, voters: (1...voters).map { FactBook.key(UInt8($0)) })
            ), by: 1)
        let acceptance = fact(
            .acceptance(
                Acceptance(
                    configuration: first, ballot: FactBook.stamp(1, 1), next: configuration.id)),
            by: 1)
        for index in sets.indices { hear([configuration, acceptance], at: index + 1) }
    }

    func chain(_ member: Int) -> VoterChain { sets[member - 1].voters }

    func voters(_ member: Int) -> [MemberID] {
        chain(member).current?.configuration.voters ?? []
    }

    /// All facts that were signed.
    private(set) var log: [Fact] = []

    mutating func fact(_ body: FactBody, by author: Int, at stamp: UInt64? = nil) -> Fact {
        said += 1
        let id = Bytes32(
            [UInt8](repeating: 77, count: 30) + [UInt8(said / 256), UInt8(said % 256)])
        let lamport = stamp ?? tick(author)
        let fact = Fact(
            id: FactID(id ?? .zero), author: FactBook.key(UInt8(author)),
            lamport: LamportStamp(clamping: lamport), body: body,
            statement: SignedStatement(content: [], signature: []))
        log.append(fact)
        return fact
    }

    private mutating func tick(_ member: Int) -> UInt64 {
        clocks[member - 1] += 1
        return clocks[member - 1]
    }

    mutating func hear(_ facts: [Fact], at member: Int) {
        clocks[member - 1] = max(clocks[member - 1], facts.map(\.lamport.value).max() ?? 0)
        _ = sets[member - 1].mergeWithinQuotas(
            facts, for: FactBook.key(UInt8(member)), hash: FactBook.mixed)
    }

    mutating func promise(_ claim: OpenClaim, by member: Int) { open[member - 1].append(claim) }

    /// Makes a voter begin a ballot.
    mutating func begin(_ member: Int) {
        let stamp = tick(member)
        seal(FactBook.stamp(UInt8(member), stamp), by: member, at: stamp)
    }

    private mutating func seal(_ ballot: StampID, by member: Int, at stamp: UInt64) {
        guard let current = chain(member).current else { return }
        let accepted =
            isForgetful ? nil : chain(member).acceptances[FactBook.key(UInt8(member))]
        let inherited = current.configuration.open
        let seal = Seal(
            configuration: current.id, ballot: ballot,
            open: Set(open[member - 1] + inherited).sorted(), accepted: accepted)
        hear([fact(.seal(seal), by: member, at: stamp)], at: member)
    }

    func word(of member: Int) -> ReconfigurationMessage? {
        chain(member).nextMessage(
            of: FactBook.key(UInt8(member)), clock: LamportStamp(clamping: clocks[member - 1]),
            isWilling: true)
    }

    /// Makes a voter sign its next fact. Returns false if it has none to sign.
    @discardableResult
    mutating func speak(_ member: Int) -> Bool {
        guard let word = word(of: member), let current = chain(member).current else { return false }
        switch word {
        case .seal(let ballot): seal(ballot, by: member, at: tick(member))
        case .accept(let acceptance):
            hear([fact(.acceptance(acceptance), by: member)], at: member)
        case .propose(let next, let ballot):
            let proposal = fact(.configuration(next), by: member)
            let acceptance = Acceptance(
                configuration: current.id, ballot: ballot, next: proposal.id)
            hear([proposal, fact(.acceptance(acceptance), by: member)], at: member)
        }
        return true
    }

    /// Lets these members sign and exchange facts until there are no more.
    mutating func confer(_ members: [Int]) {
        var isNews = true
        while isNews {
            isNews = false
            for member in members {
                while speak(member) { isNews = true }
                for other in members where other != member {
                    hear(sets[member - 1].ordered, at: other)
                }
            }
        }
    }
}

extension FactBook {
    static func stamp(_ member: UInt8, _ stamp: UInt64) -> StampID {
        StampID(lamport: LamportStamp(clamping: stamp), member: key(member))
    }

    /// Returns a hash that depends on every byte, for comparing sets.
    static func mixed(_ bytes: [UInt8]) -> Bytes32 {
        let sum = bytes.reduce(UInt64(0xcbf2_9ce4_8422_2325)) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01b3
        }
        return Bytes32((0..<32).map { UInt8(truncatingIfNeeded: sum >> UInt64($0 % 8 * 8)) })
            ?? .zero
    }
}
