package import Replication

/// A Paxos message that a voter sends to agree on the next configuration.
package enum ReconfigurationMessage: Hashable, Sendable {
    /// Seals the current configuration for this ballot.
    case seal(StampID)
    /// Proposes the next configuration in the voter's own ballot.
    case propose(Configuration, in: StampID)
    /// Accepts a proposal or, in the voter's own ballot, proposes it again.
    case accept(Acceptance)
}

extension VoterChain {
    /// Returns the message that a voter should send next, given all known facts. Returns nil once
    /// it is up to date, until more facts arrive or it starts its own ballot.
    ///
    /// - Parameters:
    ///   - clock: the voter's Lamport clock. A ballot or floor above it is ignored until the clock
    ///     gets there, so that nobody can exhaust the stamp range.
    ///   - isWilling: whether the voter seals even if no change of voters is due.
    ///   - mayJoin: whether the voter may join another ballot of this member now. A member that
    ///     starts ballots continually would otherwise prevent any decision.
    func nextMessage(
        of voter: MemberID, clock: LamportStamp, isWilling: Bool,
        mayJoin: (MemberID) -> Bool = { _ in true }
    ) -> ReconfigurationMessage? {
        guard let current, includes(voter) else { return nil }
        let mine = seals[voter]?.seal
        let begun = seals.filter { owner, sealed in
            let ballot = sealed.seal.ballot
            return ballot.member == owner && targetVoters.contains(owner) && ballot.lamport <= clock
                && mine.map { $0.ballot < ballot } ?? true && mayJoin(owner)
        }
        if let newest = begun.values.map(\.seal.ballot).max() {
            let isDue = mine != nil || isWilling || isChangeDue
            return isDue ? .seal(newest) : nil
        }
        guard let ballot = mine?.ballot, acceptances[voter]?.ballot != ballot else { return nil }
        if ballot.member == voter { return proposal(in: ballot, after: current, clock: clock) }
        guard let proposal = acceptances[ballot.member], proposal.ballot == ballot,
            isSound(proposal, clock: clock)
        else { return nil }
        return .accept(proposal)
    }

    /// Returns the proposer's message once a majority has sealed for its ballot. It proposes the
    /// latest accepted configuration, which may already be decided, or else that all permanent
    /// members vote.
    private func proposal(
        in ballot: StampID, after current: Decided, clock: LamportStamp
    ) -> ReconfigurationMessage? {
        let sealed = sealed(for: ballot, clock: clock)
        guard current.configuration.hasMajority(in: Set(sealed.keys)) else { return nil }
        // order-free: a maximum under a total order
        let last = sealed.values.compactMap(\.seal.accepted).max {
            ($0.ballot, $0.next) < ($1.ballot, $1.next)
        }
        if let last {
            return .accept(Acceptance(configuration: current.id, ballot: ballot, next: last.next))
        }
        let open = Set(sealed.values.flatMap(\.seal.open)).sorted()
        guard !targetVoters.isEmpty, open.size <= 2 * NewsroomLimits.openClaimBytes else {
            return nil
        }
        let floor = sealed.values.map(\.stamp).max() ?? .zero
        return .propose(
            Configuration(previous: current.id, voters: targetVoters, open: open, floor: floor),
            in: ballot)
    }

    /// Returns whether a majority's seals justify a proposal, so that the proposer can neither omit
    /// a promise nor choose the voters.
    private func isSound(_ proposal: Acceptance, clock: LamportStamp) -> Bool {
        guard let current, let next = proposed[proposal.next],
            isPlausible(proposal.next, clock: clock)
        else { return false }
        let sealed = sealed(for: proposal.ballot, clock: clock)
        let last = sealed.values.compactMap(\.seal.accepted).filter { $0.next == proposal.next }
            .map(\.ballot).max()
        let open = Set(next.open)
        let bearing = sealed.filter { _, sealed in
            if let accepted = sealed.seal.accepted {
                return last.map { accepted.ballot <= $0 } ?? false
            }
            return last != nil
                || sealed.stamp <= next.floor && open.isSuperset(of: sealed.seal.open)
        }
        return current.configuration.hasMajority(in: Set(bearing.keys))
            && (last != nil || next.voters == targetVoters)
    }

    /// Returns the seals that count for a ballot. Any majority suffices, so a seal is left out if
    /// it reports an acceptance that no honest voter would make.
    private func sealed(for ballot: StampID, clock: LamportStamp) -> [MemberID: Sealed] {
        seals.filter { _, sealed in
            sealed.seal.ballot == ballot && sealed.stamp <= clock
                && sealed.seal.accepted.map { isPlausible($0.next, clock: clock) } ?? true
        }
    }

    /// Returns whether these voters can decide the next configuration. A voter does not count if it
    /// accepted a configuration that can have no successor because its voters were removed since.
    /// That configuration may already be decided, so it still binds the voter.
    package func canDecide(_ voters: Set<MemberID>, clock: LamportStamp) -> Bool {
        let free = voters.filter { voter in
            acceptances[voter].map { isPlausible($0.next, clock: clock) } ?? true
        }
        return current?.configuration.hasMajority(in: free) ?? false
    }

    /// Returns whether honest voters could have accepted a configuration, possibly under a
    /// different roster. Its floor must not be above the clock, it must keep at least half of the
    /// voters who are still members, and a majority of its voters must be members, so that it can
    /// have a successor.
    private func isPlausible(_ next: FactID, clock: LamportStamp) -> Bool {
        guard let current, let next = proposed[next], next.floor <= clock else { return false }
        let staying = current.configuration.voters.filter(targetVoters.contains)
        return staying.count(where: next.includes) * 2 >= staying.count
            && next.hasMajority(in: Set(targetVoters))
    }
}

extension [OpenClaim] {
    /// The approximate total size in a fact, in bytes.
    var size: Int { reduce(0) { $0 + $1.size } }
}
