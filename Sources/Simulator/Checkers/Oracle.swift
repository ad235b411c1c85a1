internal import Newsroom
internal import Replication

/// A slow, simple implementation of the lock rules, written independently of the production code.
/// It sorts whole lists instead of tracking minima, and counts acks one by one.
/// See Architecture.md, Lock rules.
struct Oracle {
    let policy: LockPolicy
    let members: [MemberID]
    /// All who ever voted together, from the founder on (policy `quorum`).
    var voters: [VoterChain.Decided] = []

    /// The claim that decides an article, of each member's newest.
    func deciding(_ claims: [Claim]) -> Claim? {
        switch policy {
        case .advisory:
            // The highest term; within it one that is established; then the lowest stamp; then the
            // lowest member.
            let highest = claims.map(\.term).max()
            let ofTerm = claims.filter { $0.term == highest }
            let settled = ofTerm.filter(isEstablished)
            return (settled.isEmpty ? ofTerm : settled).sorted(by: isEarlier).first
        case .quorum:
            // The certified claim of the highest term; pending claims never count.
            let certified = claims.map(asCertified).filter(hasMajority)
            let highest = certified.map(\.term).max()
            return certified.filter { $0.term == highest }.sorted(by: isEarlier).first
        }
    }

    /// A pending claim goes on to show its claimant's last certified one, which was released.
    private func asCertified(_ claim: Claim) -> Claim {
        guard let past = claim.past else { return claim }
        return Claim(
            article: claim.article, id: StampID(lamport: past.lamport, member: claim.member),
            term: past.term, supersedes: claim.supersedes, status: .released,
            certificate: claim.certificate)
    }

    /// Whether a claim is settled: by its claimant's word, or by what it shows.
    func isEstablished(_ claim: Claim) -> Bool {
        policy == .advisory ? claim.isEstablished : hasMajority(claim)
    }

    /// Whether a majority of one roster, the claimant among it, acknowledged exactly this claim.
    private func hasMajority(_ claim: Claim) -> Bool {
        guard let acks = claim.certificate?.acks, let first = acks.first else { return false }
        if policy == .quorum, !voters.isEmpty { return wasVotedFor(claim, acks, first) }
        var voters: [MemberID] = []
        for ack in acks {
            let isOfThisClaim =
                ack.claim.member == claim.member && ack.claim.lamport == claim.id.lamport
                && ack.article == claim.article && ack.term == claim.term
            let isOfThisRoster =
                ack.rosterDigest == first.rosterDigest && ack.rosterSize == first.rosterSize
            let isNewVoter = members.contains(ack.member) && !voters.contains(ack.member)
            if isOfThisClaim && isOfThisRoster && isNewVoter { voters.append(ack.member) }
        }
        let majority = first.rosterSize / 2 + 1
        return first.rosterSize > 0 && voters.count >= majority && voters.contains(claim.member)
    }

    /// Whether a majority of those who voted together, with the claimant if it did, acknowledged a
    /// claim whose numbers lie between their floor and that of the next ones.
    private func wasVotedFor(_ claim: Claim, _ acks: [Ack], _ first: Ack) -> Bool {
        guard let place = voters.firstIndex(where: { $0.id.digest == first.rosterDigest }) else {
            return false
        }
        let configuration = voters[place].configuration
        var range = configuration.floor.value...UInt64.max
        if place < voters.count - 1 {
            range = range.lowerBound...voters[place + 1].configuration.floor.value
        }
        for number in [claim.id.lamport.value, claim.term.number]
        where !range.contains(number) || number == range.lowerBound {
            return false
        }
        let acking = configuration.voters.filter { voter in
            acks.contains {
                $0.member == voter && $0.rosterDigest == first.rosterDigest
                    && $0.claim == claim.id && $0.article == claim.article && $0.term == claim.term
            }
        }
        return acking.count * 2 > configuration.voters.count
            && (acking.contains(claim.member) || !configuration.voters.contains(claim.member))
    }

    private func isEarlier(_ one: Claim, _ other: Claim) -> Bool {
        if one.id.lamport.value != other.id.lamport.value {
            return one.id.lamport.value < other.id.lamport.value
        }
        return one.id.member.key.bytes.lexicographicallyPrecedes(other.id.member.key.bytes)
    }
}
