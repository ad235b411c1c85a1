import Replication
import TestSupport
import Testing

@testable import Newsroom
@testable import NewsroomLog
@testable import NewsroomValues

@Suite struct VoterChainTests {
    private func keys(_ numbers: ClosedRange<UInt8>) -> [MemberID] { numbers.map(FactBook.key) }

    private func claim(_ article: String, _ member: UInt8) throws -> OpenClaim {
        OpenClaim(article: try ArticleID(article), claim: FactBook.stamp(member, 50))
    }

    @Test func `the founder, as the only voter, can make the other members voters`() throws {
        var assembly = try Assembly(members: 3, voting: 1)
        #expect(assembly.voters(1) == keys(1...1))
        #expect(assembly.word(of: 1) == nil)
        assembly.begin(2)
        #expect(assembly.chain(2).seals.isEmpty, "nobody else's word counts")
        assembly.begin(1)
        #expect(assembly.chain(1).isSealed(by: FactBook.key(1)))
        while assembly.speak(1) {}
        #expect(assembly.voters(1) == keys(1...3))
        #expect(assembly.chain(1).isSettled)
        #expect(assembly.chain(1).decided.count == 2)
    }

    @Test func `promises to claims that have not ended carry over when the voters change`() throws {
        var assembly = try Assembly(members: 5, voting: 3)
        assembly.promise(try claim("a", 2), by: 2)
        assembly.promise(try claim("b", 3), by: 3)
        assembly.begin(1)
        assembly.confer([1, 2, 3])
        let next = try #require(assembly.chain(2).current?.configuration)
        #expect(next.voters == keys(1...5))
        #expect(next.open == [try claim("a", 2), try claim("b", 3)])
        #expect(next.floor.value > 100)
    }

    @Test func `a minority cannot change the voters, and a majority can without it`() throws {
        var assembly = try Assembly(members: 5, voting: 5)
        let out = assembly.fact(
            .removal(Removal(member: FactBook.key(5), remains: [])), by: 1)
        for member in 1...4 { assembly.hear([out], at: member) }
        assembly.begin(1)
        assembly.confer([1, 2])
        #expect(assembly.chain(2).isSealed(by: FactBook.key(2)))
        #expect(assembly.voters(1) == keys(1...5))
        #expect(!assembly.chain(3).isSealed(by: FactBook.key(3)))
        assembly.begin(2)
        assembly.confer([2, 3, 4])
        #expect(assembly.voters(4) == keys(1...4))
        assembly.confer([1, 2, 3, 4])
        #expect(assembly.chain(1) == assembly.chain(4))
    }

    @Test
    func `a change of voters is rejected if it misstates the voters or their earlier promises`()
        throws
    {
        var sound = try Assembly(members: 4, voting: 3)
        sound.promise(try claim("a", 2), by: 2)
        sound.begin(1)
        sound.hear(sound.sets[0].ordered, at: 2)
        sound.speak(2)
        sound.hear(sound.sets[1].ordered, at: 1)
        guard case .propose(let next, let ballot)? = sound.word(of: 1) else {
            Issue.record("proposes nothing")
            return
        }
        let changed: [(next: Configuration, isSound: Bool)] = [
            (next, true),
            (
                Configuration(previous: next.previous, voters: next.voters, floor: next.floor),
                false
            ),
            (Configuration(previous: next.previous, voters: next.voters, open: next.open), false),
            (
                Configuration(
                    previous: next.previous, voters: keys(1...1), open: next.open,
                    floor: next.floor), false
            ),
            (
                Configuration(
                    previous: next.previous, voters: next.voters, open: next.open, floor: .max),
                false
            ),
        ]
        for (next, isSound) in changed {
            var assembly = sound
            let proposal = assembly.fact(.configuration(next), by: 1)
            let acceptance = Acceptance(
                configuration: try #require(next.previous), ballot: ballot, next: proposal.id)
            assembly.hear([proposal, assembly.fact(.acceptance(acceptance), by: 1)], at: 2)
            #expect(assembly.word(of: 2) == (isSound ? .accept(acceptance) : nil))
        }
    }

    @Test
    func `an invalid change of voters is not adopted because one voter claims it accepted it`()
        throws
    {
        var assembly = try Assembly(members: 4, voting: 3)
        let current = try #require(assembly.chain(1).current).id
        assembly.begin(1)
        let ballot = try #require(assembly.chain(1).seals[FactBook.key(1)]).seal.ballot
        let usurpers = assembly.fact(
            .configuration(Configuration(previous: current, voters: keys(3...3))), by: 3)
        let accepted = Acceptance(
            configuration: current, ballot: FactBook.stamp(3, 1), next: usurpers.id)
        let seal = Seal(configuration: current, ballot: ballot, accepted: accepted)
        assembly.hear([usurpers, assembly.fact(.seal(seal), by: 3)], at: 1)
        #expect(assembly.chain(1).seals.count == 2)
        #expect(assembly.word(of: 1) == nil, "two of three have sealed, and one of them lies")
        assembly.confer([1, 2])
        #expect(assembly.voters(2) == keys(1...4))
    }

    /// Voter 2 knows the decision. Voter 1 does not, and begins a new ballot with voter 3, which
    /// has received nothing.
    @Test(arguments: [false, true])
    func `a new ballot proposes the same change of voters if it may already be decided`(
        isForgetful: Bool
    ) throws {
        var assembly = try Assembly(members: 4, voting: 3)
        assembly.isForgetful = isForgetful
        assembly.begin(1)
        for (speaker, listener) in [(1, 2), (2, 1), (1, 2)] {
            assembly.speak(speaker)
            assembly.hear(assembly.sets[speaker - 1].ordered, at: listener)
        }
        assembly.speak(2)
        let decided = try #require(assembly.chain(2).current).id
        #expect(assembly.chain(2).decided.count == 3 && assembly.chain(1).decided.count == 2)
        assembly.begin(1)
        assembly.confer([1, 3])
        #expect(assembly.chain(3).decided.count == 3)
        #expect((assembly.chain(3).current?.id == decided) == !isForgetful)
    }

    @Test func `the recovery key can replace the voters without a ballot`() throws {
        var assembly = try Assembly(members: 3, voting: 3)
        let current = try #require(assembly.chain(1).current)
        let next = Configuration(previous: current.id, voters: keys(2...3))
        let byMember = assembly.fact(.configuration(next), by: 2)
        assembly.hear([byMember], at: 2)
        #expect(assembly.voters(2) == keys(1...3))
        assembly.hear([assembly.fact(.configuration(next), by: 99, at: 500)], at: 2)
        #expect(assembly.voters(2) == keys(2...3))
    }

    @Test func `the founder's key cannot rewrite decided changes of the voters`() throws {
        var assembly = try Assembly(members: 4, voting: 3)
        assembly.begin(2)
        assembly.confer([1, 2, 3])
        let honest = assembly.chain(2)
        #expect(honest.current?.configuration.voters == keys(1...4))
        let first = FactID(FactBook.bytes(200))
        var last = first
        for stamp in 1...3 {
            let forged = assembly.fact(
                .configuration(Configuration(previous: last, voters: keys(1...1))), by: 1)
            let acceptance = Acceptance(
                configuration: last, ballot: FactBook.stamp(1, UInt64(stamp)), next: forged.id)
            assembly.hear([forged, assembly.fact(.acceptance(acceptance), by: 1)], at: 2)
            last = forged.id
        }
        #expect(assembly.chain(2) == honest)
    }
}

@Suite struct VoterChainLawTests {
    @Test func `every order of the facts gives the same sequence of changes to the voters`() throws
    {
        var assembly = try Assembly(members: 3, voting: 1)
        let before = assembly.sets[1]
        assembly.begin(1)
        while assembly.speak(1) {}
        assembly.hear(assembly.sets[0].ordered, at: 2)
        assembly.begin(2)
        assembly.hear(assembly.sets[1].ordered, at: 1)
        assembly.speak(1)
        let kept = assembly.sets[0]
        #expect(kept.facts.count == before.facts.count + 4, "a seal that is of no use is gone")
        var orders = 0
        forEachOrder(of: assembly.log) { facts in
            var set = before
            for fact in facts {
                _ = set.mergeWithinQuotas([fact], for: FactBook.key(2), hash: FactBook.mixed)
            }
            #expect(set == kept)
            orders += 1
        }
        #expect(orders == 120)
    }

    /// Facts about voters do not cause the roster to be evaluated again.
    @Test
    func `a ballot fact that an invite lists as a removal does not affect the roster`() throws {
        var assembly = try Assembly(members: 2, voting: 2)
        assembly.begin(2)
        let seal = try #require(assembly.log.last)
        let invite = Invite(
            inviteKey: FactBook.bytes(60), role: .editor, expires: FactBook.expiry, uses: 1,
            removals: [seal.id], signature: [])
        assembly.hear([assembly.fact(.invite(invite), by: 1)], at: 1)
        assembly.hear([seal], at: 1)
        assembly.hear(assembly.sets[0].ordered, at: 2)
        #expect(assembly.sets[0].facts[seal.id] != nil)
        #expect(assembly.sets[0] == assembly.sets[1])
        #expect(!assembly.sets[0].counted.contains(seal.id))
    }

    private func forEachOrder(of facts: [Fact], _ body: ([Fact]) -> Void) {
        guard facts.count > 1 else { return body(facts) }
        for index in facts.indices {
            var rest = facts
            let first = rest.remove(at: index)
            forEachOrder(of: rest) { body([first] + $0) }
        }
    }

    /// The result of a run in which ballots compete, arbitrary subsets of the facts arrive at any
    /// time, and members leave.
    private struct Duel {
        var hasTwoSuccessors = false
        var changes = 0
        var isSettled = false
    }

    private func duel(seed: UInt64) throws -> Duel {
        var random = SplitMix64(seed: seed)
        let members = Int.random(in: 3...5, using: &random)
        var assembly = try Assembly(
            members: members, voting: Int.random(in: 1...members, using: &random))
        var duel = Duel()
        var decided: [FactID: FactID] = [:]
        for _ in 0..<120 {
            let member = Int.random(in: 1...members, using: &random)
            switch Int.random(in: 0..<20, using: &random) {
            case 0 where member > 2 && assembly.sets[0].roster.members.count > 3:
                let removal = Removal(member: FactBook.key(UInt8(member)), remains: [])
                assembly.hear([assembly.fact(.removal(removal), by: 1)], at: 1)
            case 1, 2: assembly.begin(member)
            case 3...9: assembly.speak(member)
            default:
                let heard = assembly.sets[member - 1].ordered.filter { _ in
                    Int.random(in: 0..<4, using: &random) > 0
                }
                assembly.hear(heard, at: Int.random(in: 1...members, using: &random))
            }
            for set in assembly.sets {
                for (last, next) in zip(set.voters.decided, set.voters.decided.dropFirst()) {
                    if decided[last.id] ?? next.id != next.id { duel.hasTwoSuccessors = true }
                    decided[last.id] = next.id
                }
            }
        }
        duel.changes = decided.count
        for member in 1...members {
            assembly.confer(Array(1...members))
            if !assembly.chain(member).isSettled { assembly.begin(member) }
        }
        assembly.confer(Array(1...members))
        duel.isSettled =
            assembly.chain(1).isSettled && Set(assembly.sets.map(\.voters)).count == 1
        return duel
    }

    @Test(.long)
    func `concurrent attempts to change the voters never give two outcomes, and reach one`() throws
    {
        var changes = 0
        for seed in UInt64(1)...24 {
            let duel = try duel(seed: seed)
            #expect(!duel.hasTwoSuccessors && duel.isSettled, "seed \(seed)")
            changes += duel.changes
        }
        #expect(changes > 24)
    }
}
