public import Replication

/// A member, as derived from the facts.
public struct Member: Hashable, Sendable {
    /// The member's key.
    public let id: MemberID
    /// The names of the member's editor and machine.
    public internal(set) var names: Names
    /// The member's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32
    public internal(set) var role: Role
    /// The distance from the founder in the chain of invites and grants. Lower is more senior.
    public internal(set) var depth: Int
    /// An admin's rank.
    var seniority: Seniority?
    /// The time of joining, by the member's wall clock. It is unknown for the founder.
    public let joined: WallTime
    /// The fact with which the member joined, or nil for the founder.
    public let redemption: FactID?
    /// The fact with which an admin's daemon, or the recovery key, made the membership permanent.
    public internal(set) var admission: FactID?
    /// The invite or grant that made the member an admin, if any.
    public internal(set) var promotion: FactID?
    /// For a seat: the member on whose machine its key and its daemon are.
    public internal(set) var host: MemberID?
    /// Whether the member joined under format 1, and so needs no admission.
    var isFromFormat1 = false

    /// Whether no admin's daemon has admitted the member yet. A provisional member has all the
    /// rights of an editor, until another key is admitted with the same use of its invite.
    public var isProvisional: Bool { redemption != nil && admission == nil && !isFromFormat1 }
}

/// The newsroom's members: a pure function of the set of facts, independent of their arrival order.
public struct Roster: Hashable, Sendable {
    /// The newsroom's genesis, or nil until that fact is held.
    public let genesis: Genesis?
    public let members: [MemberID: Member]
    /// All member ids, sorted.
    public let orderedIDs: [MemberID]
    /// The members that are seats, sorted.
    public let seats: [MemberID]
    /// The permanently removed keys.
    public let removed: [MemberID: Removed]
    /// The rotation that produced the current newsroom key, or nil for the initial key.
    public let newsroomKey: FactID?
    /// The members that are waiting for an admin's daemon to admit them, sorted.
    public let provisional: [MemberID]
    /// The invites that were redeemed by more keys than they allow, each with those keys, sorted.
    public let overused: [FactID: [MemberID]]
    /// The keys whose redemption failed because the invite was used up or withdrawn, each with that
    /// invite.
    public let refused: [MemberID: FactID]
    /// The number of uses left for each invite that has any. Expiry is not considered, because it
    /// depends on a clock.
    public let usesLeft: [FactID: Int]
    /// The invites that an admin has withdrawn.
    let withdrawn: Set<FactID>
    /// The facts of each removed key that stay valid.
    let remains: [MemberID: Set<FactID>]
    /// The claims that each removed key's departure ends.
    let endedByKey: [MemberID: Set<StampID>]
    /// The claims that departures have ended, each with a removal that lists it.
    public let ended: [StampID: FactID]

    public static let empty = Roster(nil, nil, newsroomKey: nil)

    private init(_ genesis: Genesis?, _ judgement: RosterEvaluation?, newsroomKey: FactID?) {
        self.genesis = genesis
        self.newsroomKey = newsroomKey
        members = judgement?.members ?? [:]
        removed = judgement?.removed ?? [:]
        overused = judgement?.overused ?? [:]
        usesLeft = judgement?.usesLeft ?? [:]
        withdrawn = judgement?.withdrawn ?? []
        remains = judgement?.remains ?? [:]
        let lists = judgement?.ended ?? [:]
        endedByKey = lists.mapValues { Set($0.keys) }
        ended = lists.values.reduce(into: [:]) { $0.merge($1) { min($0, $1) } }
        refused = (judgement?.refused ?? [:]).filter { judgement?.members[$0.key] == nil }
        orderedIDs = members.keys.sorted()
        provisional = orderedIDs.filter { [members] in members[$0]?.isProvisional == true }
        seats = orderedIDs.filter { [members] in members[$0]?.host != nil }
    }

    /// The permanent (not provisional) members, sorted.
    public var admitted: [MemberID] { orderedIDs.filter { members[$0]?.isProvisional == false } }

    public func includes(_ member: MemberID) -> Bool { members.index(forKey: member) != nil }

    /// Returns a current or former member.
    func everMember(_ id: MemberID) -> Member? { members[id] ?? removed[id]?.member }

    /// Derives the roster from `facts`.
    ///
    /// - The founder is an admin.
    /// - Redeeming an admin's invite makes a key a provisional member.
    /// - An admin's admission makes it permanent, up to the invite's number of uses. Once these are
    ///   taken, the invite's other redeemers are no longer members.
    /// - A grant by an admin or by the recovery key makes a member an admin.
    /// - An admin's removal applies to any member who is not senior to that admin.
    /// - A seat is never an admin.
    public init(newsroom: NewsroomID, facts: [FactID: Fact]) {
        self = Roster.evaluate(newsroom: newsroom, facts: facts)?.roster ?? .empty
    }

    /// Returns the roster and the facts that it depends on, or nil if the genesis is missing.
    static func evaluate(
        newsroom: NewsroomID, facts: [FactID: Fact]
    ) -> (roster: Roster, counted: Set<FactID>)? {
        guard let founding = newsroom.genesis(among: facts),
            case .genesis(let genesis) = founding.body
        else { return nil }
        let judgement = RosterEvaluation(genesis, founding, facts: facts)
        let roster = Roster(
            genesis, judgement, newsroomKey: currentKey(among: facts, judgement.members))
        return (roster, judgement.counted)
    }

    /// Returns the rotation with the highest generation, and the lowest id on a tie. A rotation
    /// whose author is no longer an admin is ignored, because that author knows the secret.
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

public struct Removed: Hashable, Sendable {
    /// An effective removal of the key.
    public let removal: FactID
    /// The former member, or nil if the key never was one.
    public internal(set) var member: Member?
}
