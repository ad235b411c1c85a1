internal import Replication

/// This member's part in changing the voters (`VoterChain`) under the policy `quorum`.
extension NewsroomState {
    /// Starts a ballot if the voters need to change or the last ballot is undecided, provided that
    /// a majority of the voters is present.
    mutating func beginBallotIfDue(_ out: inout Outbox) {
        guard let current = facts.voters.current, !facts.voters.isSettled, mayVote,
            facts.voters.isSealed(by: member) || facts.voters.isChangeDue
        else { return ballots.reset() }
        let here = membersHere
        guard current.configuration.hasMajority(in: here) else { return }
        let turn = current.configuration.voters.count { $0 < member && here.contains($0) }
        guard ballots.isDue(turn: turn, at: moment) else { return }
        seal(StampID(lamport: clock.tick(), member: member), &out)
    }

    /// Sends all reconfiguration messages that are due from this voter, given the known facts.
    mutating func vote(_ out: inout Outbox) {
        // Each message may make another one due.
        while !facts.voters.isSettled, mayVote,
            let word = facts.voters.nextMessage(
                of: member, clock: clock.now, isWilling: ballots.allowsNeedlessBallot(at: moment),
                mayJoin: { ballots.mayJoinBallot($0, at: moment) })
        {
            let before = facts.digest
            switch word {
            case .seal(let ballot): seal(ballot, &out)
            case .propose(let next, let ballot):
                let fact = out.signing.sign(.configuration(next), lamport: clock.tick())
                let acceptance = Acceptance(
                    configuration: next.previous ?? fact.id, ballot: ballot, next: fact.id)
                // Adopted together, because this member proposes only one configuration per ballot.
                adopt(
                    [fact, out.signing.sign(.acceptance(acceptance), lamport: clock.tick())],
                    from: nil, &out)
            case .accept(let acceptance):
                adopt(
                    [out.signing.sign(.acceptance(acceptance), lamport: clock.tick())], from: nil,
                    &out)
            }
            guard facts.digest != before else { return }
        }
    }

    /// Whether this member may vote. If its key runs on two machines, it abstains until the other
    /// machine is gone.
    private var mayVote: Bool {
        facts.voters.includes(member) && roster.includes(member) && membershipState.isActive
            && !isCloned(member)
    }

    private mutating func seal(_ ballot: StampID, _ out: inout Outbox) {
        guard let current = facts.voters.current else { return }
        ballots.note(pause: random.attemptPause(round: ballots.round), at: moment)
        let open = openClaims
        guard open.size <= NewsroomLimits.openClaimBytes else { return }
        if ballots.round > 1 { mark(.ballotRepeated) }
        if !open.isEmpty { mark(.openClaimsHandedOn) }
        if !facts.voters.isSealed(by: member), !facts.voters.isChangeDue {
            ballots.noteNeedless(at: moment)
        }
        ballots.noteJoined(ballot.member, at: moment)
        let seal = Seal(
            configuration: current.id, ballot: ballot, open: open,
            accepted: facts.voters.acceptances[member])
        let stamp = ballot.member == member ? ballot.lamport : clock.tick()
        adopt([out.signing.sign(.seal(seal), lamport: stamp)], from: nil, &out)
    }

    /// The claims that bind the next voters: those that are certified, or may be because this voter
    /// promised them, and that their owners have not ended.
    private var openClaims: [OpenClaim] {
        var claims = Set(facts.voters.current?.configuration.open ?? [])
        for (article, terms) in lockTable.promises {  // order-free: builds a set
            claims.formUnion(terms.values.map { OpenClaim(article: article, claim: $0) })
        }
        for lock in lockTable.contests.values.compactMap(\.lock?.claim) {  // order-free: a set
            claims.insert(OpenClaim(article: lock.article, claim: lock.id))
        }
        let heard = syncedStamps
        return claims.filter { open in
            let contenders = lockTable.contests[open.article]?.contenders ?? [:]
            return roster.includes(open.claim.member)
                && !QuorumPolicy.isEnded(open.claim, contenders) { heard[$0] ?? .zero }
        }.sorted()
    }

    /// The configuration that the recovery key should set when a majority of the voters is lost:
    /// all permanent members. It is nil while a majority that can decide is present, or if the new
    /// voters would have no majority present either.
    public var votersToRecover: Configuration? {
        let here = membersHere
        guard let current = facts.voters.current, !facts.voters.canDecide(here, clock: clock.now)
        else { return nil }
        var room = 2 * NewsroomLimits.openClaimBytes
        let open = openClaims.prefix { claim in
            room -= claim.size
            return room >= 0
        }
        let next = Configuration(
            previous: current.id, voters: roster.admitted, open: Array(open), floor: clock.now)
        return next.hasMajority(in: here) ? next : nil
    }

    /// Handles a change of voters. Certified claims stay certified. Pending claims are made again,
    /// above all earlier promises.
    mutating func applyNewVoters(_ out: inout Outbox) {
        ballots.reset()
        reindex(&out)
        for article in lockTable.attempts.keys.sorted() {
            guard let mine = ownPending(article), !isCloned(member) else { continue }
            mark(.claimRenewedForNewVoters)
            claimAgain(mine, naming: mine.supersedes, &out)
        }
        settle(out.touched, &out)
    }
}
