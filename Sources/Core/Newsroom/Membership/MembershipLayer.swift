public import Replication

/// The first layer: who belongs to the newsroom, its key, and who votes. It knows no connection.
public struct MembershipLayer: Hashable, Sendable {
    /// This run and its clocks.
    public package(set) var node: LocalNode
    /// The signed facts from which the roster is derived.
    public internal(set) var facts: FactSet
    /// The roster change that is waiting to be persisted.
    var staged: StagedFacts?
    /// The newsroom key and its rotation schedule.
    public internal(set) var keyring = Keyring()
    /// The schedule on which this voter starts ballots about the next voters (policy `quorum`).
    var ballots = BallotScheduler()
    /// This newcomer's invite, until it has been redeemed.
    package internal(set) var invitation: HeldInvite?
    /// When an admin was last heard, according to this machine's disk.
    var adminHeard: WallTime?

    package init(of newsroom: NewsroomID, on node: LocalNode) {
        self.node = node
        facts = FactSet(newsroom: newsroom)
    }

    var member: MemberID { node.member }
    var now: Time { node.now }
    var moment: Moment { node.now.monotonic }

    public var newsroom: NewsroomID { facts.newsroom }

    public var roster: Roster { facts.roster }

    public var policy: LockPolicy { roster.genesis?.policy ?? .advisory }

    /// Whether this machine has lost its membership, because its key or the key that invited it was
    /// removed. A node that has just joined may still lack the facts that make it a member.
    public var isOutsider: Bool { facts.isExcluded(member) }

    package var isAdmin: Bool { roster.members[member]?.role == .admin }

    /// Whether the node acts on its own initiative: dials, takes its turn and maintains its claims.
    package var isActive: Bool { !node.isStopping && !isOutsider }

    /// Whether no member has admitted the node yet, so that it has no newsroom key.
    package var isJoining: Bool { isActive && keyring.newsroomKey == nil }

    /// Returns whether a member is an agent, a machine without a human editor.
    public func isAgent(_ member: MemberID) -> Bool {
        roster.members[member]?.names.isAgent ?? false
    }

    /// All current and former members, according to the facts. Removed members are part of the
    /// history too.
    package var everyMember: Set<MemberID> {
        var everybody = Set(roster.members.keys)
        for fact in facts.facts.values {  // order-free: a set
            switch fact.body {
            case .genesis, .member: everybody.insert(fact.author)
            default: continue
            }
        }
        return everybody
    }

    /// Advances the clock towards a greeting's stamp. A newcomer has no clock yet, so it adopts the
    /// newsroom's, which may be years ahead, from the first peer that greets it.
    package mutating func advanceClockOnGreeting(
        _ stamp: LamportStamp, from other: MemberID
    ) {
        let isNewcomer = keyring.newsroomKey == nil
        if isNewcomer, stamp <= node.clock.now.advanced(by: NewsroomLimits.firstClockAdvance) {
            node.clock.merge(stamp)
        } else {
            node.advanceClock(stamp, from: other)
        }
    }
}
