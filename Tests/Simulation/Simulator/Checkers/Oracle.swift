internal import Newsroom
internal import Replication

/// A slow, simple implementation of the lock rules, written independently of the production code.
/// It sorts whole lists instead of tracking minima, and counts acks one by one.
/// See Protocol.md, Locks.
struct Oracle {
    let policy: LockPolicy
    let members: [MemberID]
    /// Every voter configuration since the founding (policy `quorum`).
    var voters: [VoterChain.Decided] = []

    /// Returns the claim that decides an article, given each member's newest claim.
    func deciding(_ claims: [Claim]) -> Claim? {
        switch policy {
        case .advisory:
            // The highest term wins, then an established claim, then the lowest stamp, then the
            // lowest member id.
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

    /// Returns the released, certified claim that a pending claim carries, or else the claim
    /// itself.
    private func asCertified(_ claim: Claim) -> Claim {
        guard let past = claim.past else { return claim }
        return Claim(
            article: claim.article, id: StampID(lamport: past.lamport, member: claim.member),
            term: past.term, supersedes: claim.supersedes, status: .released,
            certificate: claim.certificate)
    }

    /// Returns whether a claim is established: by its claimant's flag under `advisory`, or by its
    /// certificate under `quorum`.
    func isEstablished(_ claim: Claim) -> Bool {
        policy == .advisory ? claim.isEstablished : hasMajority(claim)
    }

    /// Returns whether a majority of one roster, including the claimant, acknowledged exactly this
    /// claim.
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

    /// Returns whether a majority of one configuration acknowledged the claim, including the
    /// claimant if it is a voter. The claim's stamp and term must lie between that configuration's
    /// floor and the next one's.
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
