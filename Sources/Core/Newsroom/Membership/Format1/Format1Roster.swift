public import Replication

/// The members of a newsroom that was upgraded from format 1, according to its format 1 facts.
///
/// Format 1 had no admissions and no voter configurations: every key that redeemed an invite was a
/// member, and every member voted. Its members therefore count as admitted, and as the first
/// voters.
///
/// Machines may hold different format 1 facts when they are upgraded, and would then disagree about
/// the first voters. These voters therefore *ratify* themselves immediately, in an ordinary ballot.
/// The result is unaffected by facts that arrive later. Its floor ends certification under format
/// 1, where a majority was counted in whichever roster the acks named.
///
/// In any other newsroom the founder is the only first voter, and no ratification is needed.
struct Format1Roster: Hashable, Sendable {
    /// The members, sorted.
    let voters: [MemberID]
    /// The members and all other keys that redeemed an invite. Additional facts never shrink this
    /// set.
    let eligible: Set<MemberID>

    init(voters: [MemberID] = []) {
        self.voters = voters
        eligible = Set(voters)
    }

    /// Evaluates the format 1 facts among `facts`.
    init(_ genesis: Genesis, _ founding: Fact, facts: [FactID: Fact]) {
        let old = facts.filter { $0.value.isFormat1 }
        voters = RosterEvaluation(genesis, founding, facts: old).members.keys.sorted()
        // order-free: builds a set
        let redeemers = old.values.filter { fact in
            guard case .member(let redemption) = fact.body, let invite = old[redemption.invite],
                case .invite(let terms) = invite.body
            else { return false }
            // The founder was the only admin.
            return invite.author == founding.author && terms.inviteKey == redemption.inviteKey
        }
        eligible = Set(voters + redeemers.map(\.author))
    }

    var needsRatification: Bool { eligible.count > 1 }

    /// Returns whether a configuration that follows the genesis is a ratification, which is decided
    /// by a majority of its own voters. Like the founder in other newsrooms, one of these members
    /// can fabricate a rival branch of configurations. The branch that more members accepted wins
    /// (`VoterBranches`).
    func isRatification(_ next: Configuration) -> Bool { eligible.isSuperset(of: next.voters) }
}

extension Fact {
    /// Sorts redemptions in the order in which format 1 assigned an invite's uses: lowest (stamp,
    /// key) first.
    static func rankedByFormat1(_ redemptions: [Fact]) -> [Fact] {
        redemptions.filter(\.isFormat1).sorted {
            ($0.lamport, $0.author, $0.id) < ($1.lamport, $1.author, $1.id)
        }
    }
}

extension FactSet {
    /// The newsroom's 32-byte format 1 id, or nil unless it was upgraded from format 1.
    public var format1ID: Bytes32? {
        isOfFormat1(with: []) ? newsroom.genesis(among: facts)?.id.digest : nil
    }

    /// Filters out format 1 facts unless the newsroom was upgraded from format 1. Every member must
    /// apply this filter, or their digests would differ.
    func withoutStrayFormat1(_ new: [Fact]) -> [Fact] {
        guard new.contains(where: \.isFormat1), !isOfFormat1(with: new) else { return new }
        return new.filter { !$0.isFormat1 }
    }

    /// Returns whether the founder signed a format 1 fact. Every format 1 newsroom with a second
    /// member has an invite by its founder.
    private func isOfFormat1(with new: [Fact]) -> Bool {
        let founder = newsroom.genesis(among: facts)?.author
        return (new + facts.values).contains { $0.isFormat1 && $0.author == founder }
    }
}
