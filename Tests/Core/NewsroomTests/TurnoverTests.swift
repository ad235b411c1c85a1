import Replication
import TestSupport
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues

/// A newsroom whose members make roster changes as their daemons do, and know all earlier ones.
private struct Staff {
    static let founder = FactBook.key(1)
    private(set) var facts: FactSet
    private var stamp = LamportStamp(clamping: 1)
    private var keys = Array(UInt8(2)...90)

    var roster: Roster { facts.roster }

    init(seed: UInt64 = 0) throws {
        let book = try FactBook()
        facts = book.roster(book.facts)
        var random = SplitMix64(seed: seed)
        keys.shuffle(using: &random)
    }

    func daemon(of member: MemberID) -> MembershipLayer {
        let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        var layer = MembershipLayer(of: facts.newsroom, on: LocalNode(member: member, at: time))
        layer.facts = facts
        layer.node.clock.merge(stamp)
        return layer
    }

    /// Returns the new facts; none if the change is refused.
    @discardableResult
    mutating func act(
        _ member: MemberID, _ change: (inout MembershipLayer, DraftSigner) -> RosterProposal
    ) -> [Fact] {
        var layer = daemon(of: member)
        guard case .facts(let new) = change(&layer, DraftSigner(author: member)) else { return [] }
        stamp = layer.node.clock.now
        _ = facts.mergeWithinQuotas(new, for: member) { _ in .zero }
        return new
    }

    mutating func sign(_ bodies: [FactBody], by author: MemberID) {
        act(author) { layer, signer in .facts(bodies.map { layer.sign($0, signer) }) }
    }

    static func terms(_ role: Role = .editor, uses: Int = 1) -> Invite {
        Invite(inviteKey: .zero, role: role, expires: FactBook.expiry, uses: uses, signature: [])
    }

    mutating func invite(by admin: MemberID, _ terms: Invite = terms()) -> FactID {
        act(admin) { $0.invite(terms, $1) }[0].id
    }

    mutating func join(with invite: FactID, admittedBy admin: MemberID) throws -> MemberID {
        let joiner = FactBook.key(keys.removeLast())
        let redemption = Redemption(
            invite: invite, inviteKey: .zero, names: try FactBook.names(), redeemed: .unknown,
            sealingKey: .zero)
        sign([.member(redemption)], by: joiner)
        act(admin) { .facts($0.admissions(of: [joiner], $1)) }
        return joiner
    }

    mutating func hire(by admin: MemberID = founder, promotedBy senior: MemberID? = nil) throws
        -> MemberID
    {
        let joiner = try join(with: invite(by: admin), admittedBy: admin)
        if let senior { act(senior) { $0.grant(joiner, $1) } }
        return joiner
    }

    @discardableResult
    mutating func remove(_ target: MemberID, by admin: MemberID = founder) -> Bool {
        !act(admin) { $0.remove(target, nil, $1) }.isEmpty
    }

    mutating func recover(_ member: MemberID, on machine: MemberID? = nil) {
        act(machine ?? member) { layer, signer in
            let key = DraftSigner(author: FactBook.key(99))
            return layer.adopt(layer.sign(.grant(Grant(member: member)), key), signer)
        }
    }
}

/// What people expect of a roster.
private struct Model {
    var roles = [Staff.founder: Role.admin]
    var removed: Set<MemberID> = []
    var invites: [FactID: (author: MemberID, role: Role, uses: Int)] = [:]

    mutating func remove(_ member: MemberID) {
        roles[member] = nil
        removed.insert(member)
        invites = invites.filter { $0.value.author != member }
    }

    mutating func join(_ member: MemberID, with invite: FactID) {
        guard let open = invites[invite] else { return }
        roles[member] = open.role
        invites[invite] = open.uses > 1 ? (open.author, open.role, open.uses - 1) : nil
    }
}

@Suite(.long) struct TurnoverTests {
    private let ada = Staff.founder

    @Test func `random histories give the members, roles and invites of a plain model`() throws {
        for seed in UInt64(1)...300 {
            var staff = try Staff(seed: seed)
            var model = Model()
            var random = SplitMix64(seed: seed)
            for step in 1...60 {
                try change(&staff, &model, using: &random)
                let place: Comment = "seed \(seed), step \(step)"
                try #require(staff.roster.members.mapValues(\.role) == model.roles, place)
                try #require(Set(staff.roster.removed.keys) == model.removed, place)
                try #require(staff.roster.usesLeft == model.invites.mapValues(\.uses), place)
                try #require(staff.facts.lapses == [], place)
            }
        }
    }

    private func change(_ staff: inout Staff, _ model: inout Model, using random: inout SplitMix64)
        throws
    {
        let members = model.roles.keys.sorted()
        let admin =
            members.filter { model.roles[$0] == .admin }.randomElement(using: &random) ?? ada
        let target = members.randomElement(using: &random) ?? ada
        let open = model.invites.keys.sorted().randomElement(using: &random)
        switch Int.random(in: 0..<20, using: &random) {
        case 0..<4:
            let role = Bool.random(using: &random) ? Role.admin : .editor
            let uses = Int.random(in: 1...2, using: &random)
            let invite = staff.invite(by: admin, Staff.terms(role, uses: uses))
            model.invites[invite] = (admin, role, uses)
        case 4..<9:
            if let open { model.join(try staff.join(with: open, admittedBy: admin), with: open) }
        case 9:
            let spent = staff.facts.ordered.filter {
                if case .invite = $0.body { model.invites[$0.id] == nil } else { false }
            }
            guard let invite = spent.randomElement(using: &random) else { return }
            _ = try staff.join(with: invite.id, admittedBy: admin)
        case 10, 11:
            #expect(staff.daemon(of: admin).sideEffects(of: .promotion, of: target) == [])
            staff.act(admin) { $0.grant(target, $1) }
            model.roles[target] = .admin
        case 12:
            guard let open else { return }
            staff.act(admin) { $0.withdraw(open, $1) }
            model.invites[open] = nil
        case 13..<17:
            #expect(staff.daemon(of: admin).sideEffects(of: .removal, of: target) == [])
            if staff.remove(target, by: admin) { model.remove(target) }
        case 17:
            let new = staff.act(admin) {
                $0.rekey(target, Staff.terms(), nil, articles: [], devices: [], $1)
            }
            guard let invite = new.last, let role = model.roles[target] else { return }
            model.remove(target)
            model.invites[invite.id] = (admin, role, 1)
        case 18: if !staff.act(target, { $0.leave($1) }).isEmpty { model.remove(target) }
        default:
            // The one side effect: if her invite is still open, it gets her use back.
            let effects = staff.daemon(of: target).sideEffects(of: .recovery, of: target)
            if !effects.isEmpty, let own = staff.facts.invite(of: target)?.id {
                #expect(effects == [.reopens(invite: own)])
                model.invites[own]?.uses += 1
            }
            staff.recover(target)
            model.roles[target] = .admin
        }
    }

    @Test func `a removal outlasts its author and her appointer, or else admins are warned`() throws
    {
        var staff = try Staff()
        let bo = try staff.hire(promotedBy: ada)
        let cy = try staff.hire(promotedBy: bo)
        let fred = try staff.hire()
        staff.remove(fred, by: cy)
        staff.remove(cy)
        var damaged = staff
        staff.remove(bo)
        #expect(staff.roster.orderedIDs == [ada])
        damaged.sign([.removal(Removal(member: bo, remains: []))], by: ada)
        #expect(damaged.facts.lapses == [.removal(of: fred, by: cy)])
        damaged.remove(fred)
        #expect(damaged.facts.lapses == [])
    }

    @Test func `a lapsed withdrawal is reported, and so is the newcomer whom it lets in`() throws {
        var staff = try Staff()
        let bo = try staff.hire(promotedBy: ada)
        let leaked = staff.invite(by: ada)
        staff.act(bo) { $0.withdraw(leaked, $1) }
        staff.sign([.removal(Removal(member: bo, remains: []))], by: ada)
        #expect(staff.facts.lapses == [.withdrawal(of: leaked, by: bo)])
        let stranger = try staff.join(with: leaked, admittedBy: ada)
        #expect(staff.facts.lapses == [.admission(of: stranger, withdrawnBy: bo)])
    }

    @Test func `the lists of all valid removals count, and signing again keeps them`() throws {
        var staff = try Staff()
        let dee = try staff.hire(promotedBy: ada)
        let cy = try staff.hire(promotedBy: dee)
        let bo = try staff.hire(promotedBy: ada)
        let editor = try staff.hire()
        let claims = (1...2).map { StampID(lamport: LamportStamp(clamping: $0), member: editor) }
        for claim in claims {
            staff.sign([.removal(Removal(member: cy, remains: [], ended: [claim]))], by: bo)
        }
        #expect(Set(staff.roster.ended.keys) == Set(claims))
        var voided = staff
        staff.recover(dee)
        #expect(Set(staff.roster.ended.keys) == Set(claims))
        voided.recover(dee, on: editor)
        #expect(voided.roster.ended.isEmpty)
    }

    @Test func `only the claims in every leave count, until an admin removes the leaver`() throws {
        var staff = try Staff()
        let bo = try staff.hire()
        let cy = try staff.hire()
        let claims = (1...3).map { StampID(lamport: LamportStamp(clamping: $0), member: cy) }
        func removal(_ ended: ArraySlice<StampID>) -> [FactBody] {
            [.removal(Removal(member: bo, remains: [], ended: Array(ended)))]
        }
        staff.sign(removal(claims[0...1]), by: bo)
        #expect(Set(staff.roster.ended.keys) == Set(claims[0...1]))
        staff.sign(removal(claims[1...2]), by: bo)
        #expect(Array(staff.roster.ended.keys) == [claims[1]])
        staff.sign(removal(claims[2...2]), by: ada)
        #expect(Array(staff.roster.ended.keys) == [claims[2]])
    }

    @Test func `a recovery repeats the removal that it voids, or names it if it cannot`() throws {
        var staff = try Staff()
        let dee = try staff.hire(promotedBy: ada)
        let cy = try staff.hire(promotedBy: dee)
        let bo = try staff.hire(promotedBy: ada)
        let editor = try staff.hire()
        staff.remove(cy, by: bo)
        var elsewhere = staff
        staff.recover(dee)
        #expect(!staff.roster.includes(cy))
        #expect(staff.facts.firstRemoval(of: cy)?.author == bo)
        #expect(
            elsewhere.daemon(of: editor).sideEffects(of: .recovery, of: dee).first == .admits(cy))
        elsewhere.recover(dee, on: editor)
        #expect(elsewhere.facts.lapses == [.removal(of: cy, by: bo)])
    }

    @Test func `a removal that never applied raises no warning`() throws {
        var staff = try Staff()
        for author in [try staff.hire(), try staff.hire(promotedBy: ada)] {
            staff.sign([.removal(Removal(member: ada, remains: []))], by: author)
            #expect(staff.facts.lapses == [])
            staff.remove(author)
            #expect(staff.facts.lapses == [])
        }
    }

    @Test func `an admin with more facts than a removal can list is removed without harm`() throws {
        var staff = try Staff()
        let thief = try staff.hire(promotedBy: ada)
        let flood = (0..<NewsroomLimits.factsOfAdmin - 21).map { _ in
            FactBody.withdrawal(FactID(FactBook.bytes(250)))
        }
        let hired = try (0..<10).map { _ in try staff.hire(by: thief) }
        staff.sign(flood, by: thief)
        staff.remove(hired[0], by: thief)
        staff.remove(thief)
        #expect(staff.roster.remains[thief]?.count == NewsroomLimits.remainingFacts)
        #expect(Set(staff.roster.orderedIDs) == Set(hired.dropFirst() + [ada]))
    }
}
