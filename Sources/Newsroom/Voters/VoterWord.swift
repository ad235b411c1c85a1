internal import Replication

/// What a voter has to say next about who votes.
enum VoterWord: Hashable, Sendable {
    /// To seal the current configuration for this ballot.
    case seal(StampID)
    /// To propose, in its own ballot, what follows.
    case propose(Configuration, in: StampID)
    /// To accept what was proposed; in its own ballot, to propose it again.
    case accept(Acceptance)
}

extension VoterChain {
    /// What a voter says in view of all that is said: nothing once that is done, until others have
    /// said more or it begins a ballot of its own.
    ///
    /// - Parameters:
    ///   - clock: the voter's. A ballot or a floor beyond it is heeded once the clock has come
    ///     there: nobody may end the numbers.
    ///   - isWilling: whether it seals though all vote who are to.
    ///   - heeds: whether another ballot of this member is heeded now. One that begins ballot after
    ///     ballot would keep all others from an outcome.
    func word(
        of voter: MemberID, clock: LamportStamp, isWilling: Bool,
        heeds: (MemberID) -> Bool = { _ in true }
    ) -> VoterWord? {
        guard let current, includes(voter) else { return nil }
        let mine = seals[voter]?.seal
        // order-free: a maximum
        let begun = seals.filter { owner, sealed in
            let ballot = sealed.seal.ballot
            return ballot.member == owner && called.contains(owner) && ballot.lamport <= clock
                && mine.map { $0.ballot < ballot } ?? true && heeds(owner)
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

    /// What whoever began a ballot proposes once a majority has sealed for it: what may be decided
    /// already, else that all members for good vote.
    private func proposal(
        in ballot: StampID, after current: Decided, clock: LamportStamp
    ) -> VoterWord? {
        let sealed = sealed(for: ballot, clock: clock)
        guard current.configuration.hasMajority(in: Set(sealed.keys)) else { return nil }
        // order-free: a maximum under a total order
        let last = sealed.values.compactMap(\.seal.accepted).max {
            ($0.ballot, $0.next) < ($1.ballot, $1.next)
        }
        if let last {
            return .accept(Acceptance(configuration: current.id, ballot: ballot, next: last.next))
        }
        // order-free: a sorted set, and a maximum
        let open = Set(sealed.values.flatMap(\.seal.open)).sorted()
        guard !called.isEmpty, open.size <= 2 * NewsroomLimits.openClaimBytes else { return nil }
        let floor = sealed.values.map(\.stamp).max() ?? .zero
        return .propose(
            Configuration(previous: current.id, voters: called, open: open, floor: floor),
            in: ballot)
    }

    /// Whether a majority's seals bear out what is proposed, so that whoever began the ballot can
    /// neither leave a promise out nor choose the voters.
    private func isSound(_ proposal: Acceptance, clock: LamportStamp) -> Bool {
        guard let current, let next = proposed[proposal.next], isFair(proposal.next, clock: clock)
        else { return false }
        let sealed = sealed(for: proposal.ballot, clock: clock)
        // order-free: a maximum
        let last = sealed.values.compactMap(\.seal.accepted).filter { $0.next == proposal.next }
            .map(\.ballot).max()
        let open = Set(next.open)
        // order-free: a set comes out
        let bearing = sealed.filter { _, sealed in
            if let accepted = sealed.seal.accepted {
                return last.map { accepted.ballot <= $0 } ?? false
            }
            return last != nil
                || sealed.stamp <= next.floor && open.isSuperset(of: sealed.seal.open)
        }
        return current.configuration.hasMajority(in: Set(bearing.keys))
            && (last != nil || next.voters == called)
    }

    /// The seals that count for a ballot. Those of any majority do, so one that claims to have
    /// accepted what no honest voter would is left out.
    private func sealed(for ballot: StampID, clock: LamportStamp) -> [MemberID: Sealed] {
        seals.filter { _, sealed in
            sealed.seal.ballot == ballot && sealed.stamp <= clock
                && sealed.seal.accepted.map { isFair($0.next, clock: clock) } ?? true
        }
    }

    /// Whether these voters can decide what follows. One that accepted what nobody can follow any
    /// more, for its voters were removed since, is bound by it: it may be decided already.
    func canDecide(_ voters: Set<MemberID>, clock: LamportStamp) -> Bool {
        let free = voters.filter { voter in
            acceptances[voter].map { isFair($0.next, clock: clock) } ?? true
        }
        return current?.configuration.hasMajority(in: free) ?? false
    }

    /// Whether honest voters may have accepted a configuration, though others were members then:
    /// it ends no numbers, leaves half of the voters in who are still members, and can be followed.
    private func isFair(_ next: FactID, clock: LamportStamp) -> Bool {
        guard let current, let next = proposed[next], next.floor <= clock else { return false }
        let staying = current.configuration.voters.filter(called.contains)
        return staying.count(where: next.includes) * 2 >= staying.count
            && next.hasMajority(in: Set(called))
    }
}

extension [OpenClaim] {
    /// About how many bytes they take in a fact.
    var size: Int { reduce(0) { $0 + $1.size } }
}
