public import Replication

/// A member as the facts tell.
public struct Member: Hashable, Sendable {
    /// The member's key.
    public let id: MemberID
    /// Its editor's and machine's names.
    public internal(set) var names: Names
    /// The X25519 public key to which newsroom keys are sealed for it.
    public let sealingKey: Bytes32
    /// What it may do.
    public internal(set) var role: Role
    /// Steps from the founder in the chain of invites and grants: lower is senior.
    public internal(set) var depth: Int
    /// When it joined, by its own wall clock; unknown for the founder.
    public let joined: WallTime
    /// The fact by which it joined; nil for the founder.
    public let redemption: FactID?
    /// The fact by which an admin's daemon, or the recovery key, made it a member for good.
    public internal(set) var admission: FactID?
    /// The invite or grant that made it an admin, if one did.
    public internal(set) var promotion: FactID?
    /// It joined under format 1, and needs no admission.
    var isFromFormat1 = false

    /// No admin's daemon has heard of it yet. It may do all that an editor may, until another one
    /// is admitted by the same use of its invite.
    public var isProvisional: Bool { redemption != nil && admission == nil && !isFromFormat1 }
}

/// Who belongs to the newsroom: a pure function of the set of facts, whatever order they came in.
public struct Roster: Hashable, Sendable {
    /// The newsroom's beginning, once its fact is held.
    public let genesis: Genesis?
    /// The members.
    public let members: [MemberID: Member]
    /// All member ids, in order.
    public let orderedIDs: [MemberID]
    /// The keys that do not belong here any more, and never will again.
    public let removed: [MemberID: Removed]
    /// The rotation that the newsroom's key comes from; nil while it is the founding's.
    public let newsroomKey: FactID?
    /// The members that wait for an admin's daemon to admit them, in order.
    public let provisional: [MemberID]
    /// The invites that more keys redeemed than may, each with all that did, in order.
    public let overused: [FactID: [MemberID]]
    /// The keys that redeemed an invite in vain, with that invite: others have its uses, or an
    /// admin took it back.
    public let refused: [MemberID: FactID]
    /// The invites that still let somebody in, with how many; whether they expired is for clocks.
    public let usesLeft: [FactID: Int]

    /// Nobody.
    public static let empty = Roster(nil, nil, newsroomKey: nil)

    private init(_ genesis: Genesis?, _ judgement: RosterJudgement?, newsroomKey: FactID?) {
        self.genesis = genesis
        self.newsroomKey = newsroomKey
        members = judgement?.members ?? [:]
        removed = judgement?.removed ?? [:]
        overused = judgement?.overused ?? [:]
        usesLeft = judgement?.usesLeft ?? [:]
        refused = (judgement?.refused ?? [:]).filter { judgement?.members[$0.key] == nil }
        orderedIDs = members.keys.sorted()
        provisional = orderedIDs.filter { [members] in members[$0]?.isProvisional == true }
    }

    /// The members for good, in order.
    public var admitted: [MemberID] { orderedIDs.filter { members[$0]?.isProvisional == false } }

    /// Whether this key is a member's.
    public func includes(_ member: MemberID) -> Bool { members.index(forKey: member) != nil }

    /// Judges `facts`. The founder is an admin; an admin's invite makes provisional members of
    /// those who redeemed it; an admin's admission makes each a member for good, up to the invite's
    /// uses, and then nobody else is one by it; an admin's or the recovery key's grant makes an
    /// admin; an admin's removal takes effect against everyone not senior to it.
    public init(newsroom: NewsroomID, facts: [FactID: Fact]) {
        self = Roster.judge(newsroom: newsroom, facts: facts)?.roster ?? .empty
    }

    /// The roster with the facts that it comes from; nil without the newsroom's genesis.
    static func judge(
        newsroom: NewsroomID, facts: [FactID: Fact]
    ) -> (roster: Roster, counted: Set<FactID>)? {
        guard let founding = newsroom.genesis(among: facts),
            case .genesis(let genesis) = founding.body
        else { return nil }
        let judgement = RosterJudgement(genesis, founding, facts: facts)
        let roster = Roster(
            genesis, judgement, newsroomKey: currentKey(among: facts, judgement.members))
        return (roster, judgement.counted)
    }

    /// The rotation of the highest generation, and of these the one with the lowest id. One by a
    /// key that is no admin any more does not count: that key knows the secret.
    private static func currentKey(
        among facts: [FactID: Fact], _ members: [MemberID: Member]
    ) -> FactID? {
        var current: (generation: UInt32, id: FactID)?
        // order-free: a maximum under a total order
        for fact in facts.values where members[fact.author]?.role == .admin {
            guard case .newsroomKey(let rotation) = fact.body else { continue }
            if let best = current {
                guard
                    rotation.generation > best.generation
                        || (rotation.generation == best.generation && fact.id < best.id)
                else { continue }
            }
            current = (rotation.generation, fact.id)
        }
        return current?.id
    }
}
