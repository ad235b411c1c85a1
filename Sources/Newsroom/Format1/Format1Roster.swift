public import Replication

/// The members of a newsroom that was upgraded from format 1, according to the facts of that time.
///
/// Format 1 had no admissions and no voter configurations: whoever redeemed an invite was a member,
/// and every member voted. So its members count as admitted, and as the first voters.
///
/// Machines may hold different facts of format 1 when they are upgraded, and would then disagree
/// about the first voters. So these voters *ratify* themselves at once, in an ordinary ballot. The
/// result stands whatever facts arrive later, and its floor ends the certificates of format 1,
/// whose majorities were of whichever roster their acks named.
///
/// In any other newsroom the founder is the only first voter, and nothing is to be ratified.
struct Format1Roster: Hashable, Sendable {
    /// The members, in order.
    let voters: [MemberID]
    /// The members, and all other keys that redeemed an invite. More facts do not shrink it.
    let eligible: Set<MemberID>

    init(voters: [MemberID] = []) {
        self.voters = voters
        eligible = Set(voters)
    }

    /// Judges those of `facts` that are of format 1.
    init(_ genesis: Genesis, _ founding: Fact, facts: [FactID: Fact]) {
        let old = facts.filter { $0.value.isFormat1 }  // order-free: a dictionary comes out
        voters = RosterJudgement(genesis, founding, facts: old).members.keys.sorted()
        // order-free: a set comes out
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

    /// Whether a configuration that follows the genesis is a ratification, which a majority of its
    /// own voters decides. Like the founder in other newsrooms, one of these members can make up a
    /// rival line of configurations; the line that more members accepted prevails (`VoterLines`).
    func isRatification(_ next: Configuration) -> Bool { eligible.isSuperset(of: next.voters) }
}

extension Fact {
    /// The order in which format 1 gave out an invite's uses: the lowest (stamp, key) first.
    static func rankedByFormat1(_ redemptions: [Fact]) -> [Fact] {
        redemptions.filter(\.isFormat1).sorted {
            ($0.lamport, $0.author, $0.id) < ($1.lamport, $1.author, $1.id)
        }
    }
}

extension FactSet {
    /// The 32 bytes by which format 1 named this newsroom; nil unless it was upgraded from that.
    public var format1ID: Bytes32? {
        isOfFormat1(with: []) ? newsroom.genesis(among: facts)?.id.digest : nil
    }

    /// Leaves out facts of format 1 in any other newsroom, whose daemons of 0.1.0 cannot read them.
    func withoutStrayFormat1(_ new: [Fact]) -> [Fact] {
        guard new.contains(where: \.isFormat1), !isOfFormat1(with: new) else { return new }
        return new.filter { !$0.isFormat1 }
    }

    /// Every newsroom of format 1 with a second member has an invite of its founder.
    private func isOfFormat1(with new: [Fact]) -> Bool {
        let founder = newsroom.genesis(among: facts)?.author
        // order-free: any of them
        return (new + facts.values).contains { $0.isFormat1 && $0.author == founder }
    }
}
