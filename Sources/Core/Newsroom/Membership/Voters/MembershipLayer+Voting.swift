package import Replication

/// This member's part in changing the voters (`VoterChain`) under the policy `quorum`.
extension MembershipLayer {
    /// Whether the voters need to change, or the last ballot is undecided.
    package var needsBallot: Bool {
        facts.voters.current != nil && !facts.voters.isSettled
            && (facts.voters.isSealed(by: member) || facts.voters.isChangeDue)
    }

    package var isVoter: Bool {
        facts.voters.includes(member) && roster.includes(member) && isActive
    }

    package mutating func resetBallots() { ballots.reset() }

    /// Returns a new ballot if a majority of the voters is present, and it is this voter's turn.
    package mutating func dueBallot(here: Set<MemberID>) -> StampID? {
        guard let current = facts.voters.current, current.configuration.hasMajority(in: here)
        else { return nil }
        let turn = current.configuration.voters.count { $0 < member && here.contains($0) }
        guard ballots.isDue(turn: turn, at: moment) else { return nil }
        return StampID(lamport: node.clock.tick(), member: member)
    }

    /// The reconfiguration message that is due from this voter, given the known facts.
    package var dueVote: ReconfigurationMessage? {
        facts.voters.nextMessage(
            of: member, clock: node.clock.now, isWilling: ballots.allowsNeedlessBallot(at: moment),
            mayJoin: { ballots.mayJoinBallot($0, at: moment) })
    }

    /// Signs a reconfiguration message.
    ///
    /// - Parameter open: the claims that bind the next voters.
    package mutating func cast(
        _ vote: ReconfigurationMessage, open: [OpenClaim], _ signing: any Signing
    )
        -> [Fact]
    {
        switch vote {
        case .seal(let ballot): return seal(ballot, open: open, signing)
        case .propose(let next, let ballot):
            let fact = sign(.configuration(next), signing)
            let acceptance = Acceptance(
                configuration: next.previous ?? fact.id, ballot: ballot, next: fact.id)
            // Adopted together, because this member proposes only one configuration per ballot.
            return [fact, sign(.acceptance(acceptance), signing)]
        case .accept(let acceptance): return [sign(.acceptance(acceptance), signing)]
        }
    }

    private mutating func seal(_ ballot: StampID, open: [OpenClaim], _ signing: any Signing)
        -> [Fact]
    {
        guard let current = facts.voters.current else { return [] }
        ballots.startRound(pause: node.random.attemptPause(round: ballots.round), at: moment)
        guard open.size <= NewsroomLimits.openClaimBytes else { return [] }
        if ballots.round > 1 { node.mark(.ballotRepeated) }
        if !open.isEmpty { node.mark(.openClaimsHandedOn) }
        if !facts.voters.isSealed(by: member), !facts.voters.isChangeDue {
            ballots.recordNeedlessBallot(at: moment)
        }
        ballots.recordJoinedBallot(ballot.member, at: moment)
        let seal = Seal(
            configuration: current.id, ballot: ballot, open: open,
            accepted: facts.voters.acceptances[member])
        let stamp = ballot.member == member ? ballot.lamport : node.clock.tick()
        return [signing.sign(.seal(seal), lamport: stamp)]
    }
}
