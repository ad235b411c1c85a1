internal import Replication

/// What this member does about who votes (`VoterChain`), under the policy `quorum`.
extension NewsroomState {
    /// The configuration under which this member gives acks now; nil while it gives none.
    var votingConfiguration: Configuration? {
        guard facts.voters.includes(member), !facts.voters.isSealed(by: member) else { return nil }
        return facts.voters.current?.configuration
    }

    /// Begins a ballot if others are to vote than do, or if the last one has no outcome, and if
    /// enough voters are here to decide something.
    mutating func beginBallotIfDue(_ out: inout Outbox) {
        guard let current = facts.voters.current, !facts.voters.isSettled, mayVote,
            facts.voters.isSealed(by: member) || facts.voters.isChangeDue
        else { return ballots.rest() }
        let here = membersHere
        guard current.configuration.hasMajority(in: here) else { return }
        let turn = current.configuration.voters.count { $0 < member && here.contains($0) }
        guard ballots.isDue(turn: turn, at: moment) else { return }
        seal(StampID(lamport: clock.tick(), member: member), &out)
    }

    /// Says all that this voter has to say in view of what others said.
    mutating func vote(_ out: inout Outbox) {
        // Each word leads to the next one, or to none.
        while !facts.voters.isSettled, mayVote,
            let word = facts.voters.word(
                of: member, clock: clock.now, isWilling: ballots.isWilling(at: moment),
                heeds: { ballots.heeds($0, at: moment) })
        {
            let before = facts.digest
            switch word {
            case .seal(let ballot): seal(ballot, &out)
            case .propose(let next, let ballot):
                let fact = out.signing.sign(.configuration(next), lamport: clock.tick())
                let acceptance = Acceptance(
                    configuration: next.previous ?? fact.id, ballot: ballot, next: fact.id)
                // Together, for this member proposes but one.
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

    /// A voter of two machines with one key is silent until the other is gone.
    private var mayVote: Bool {
        facts.voters.includes(member) && roster.includes(member) && standing.isActive
            && !isCloned(member)
    }

    private mutating func seal(_ ballot: StampID, _ out: inout Outbox) {
        guard let current = facts.voters.current else { return }
        ballots.note(pause: attemptPause(round: ballots.round), at: moment)
        let open = openClaims
        guard open.size <= NewsroomLimits.openClaimBytes else { return }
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

    /// The claims that are certified, or may be as far as this voter promised, and whose owners
    /// have not ended them: whoever votes next is bound by them.
    private var openClaims: [OpenClaim] {
        var claims = Set(facts.voters.current?.configuration.open ?? [])
        for (article, terms) in lockTable.promises {  // order-free: a set comes out
            claims.formUnion(terms.values.map { OpenClaim(article: article, claim: $0) })
        }
        for lock in lockTable.contests.values.compactMap(\.lock?.claim) {  // order-free: the same
            claims.insert(OpenClaim(article: lock.article, claim: lock.id))
        }
        let heard = heardOfAll
        return claims.filter { open in
            let contenders = lockTable.contests[open.article]?.contenders ?? [:]
            return roster.includes(open.claim.member)
                && !QuorumPolicy.isEnded(open.claim, contenders) { heard[$0] ?? .zero }
        }.sorted()
    }

    /// What the recovery key is to decide once a majority of the voters is lost: that all members
    /// for good vote. Nil while a majority is here that can decide, and where these would have none
    /// here either.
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

    /// Others vote from now on. What is certified stays so; what waits is claimed afresh, above all
    /// that was promised before.
    mutating func followVoters(_ out: inout Outbox) {
        ballots.rest()
        reindex(&out)
        for article in lockTable.attempts.keys.sorted() {
            guard let mine = ownPending(article), !isCloned(member) else { continue }
            claimAgain(mine, naming: mine.supersedes, &out)
        }
        settle(out.touched, &out)
    }
}
