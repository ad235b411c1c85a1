internal import Replication

/// Handles signed acks and builds certificates from them under the `quorum` policy.
extension ClaimLayer {
    /// Counts this member's ack of its own claim, which is now durable.
    mutating func countOwnSignedAck(for id: StampID, _ article: ArticleID, _ out: inout Outbox) {
        guard roster.includes(member), let claim = lockTable.stillPendingClaim(id, of: article),
            isPromiseValidAck(claim)
        else { return }
        count(facts.makeAck(claim, out.signing), &out)
    }

    /// Sends the acks produced by the current action, batched where possible. They leave only after
    /// their promises are durable.
    package mutating func sendAcks(_ out: inout Outbox) {
        guard !out.acks.isEmpty else { return }
        let direct = Set(peers.linkTable.greeted().compactMap { peers.linkTable.links[$0]?.member })
        let others = out.acks.filter { !direct.contains($0.claim.member) }
        if !others.isEmpty { out.add(.multicast(.acks(others)), barrier: .onAllWrites) }
        for claimant in Set(out.acks.map(\.claim.member)).sorted() {
            out.send(
                .acks(out.acks.filter { $0.claim.member == claimant }),
                to: peers.linkTable.links(towards: claimant, or: peers.linkTable.greeted()),
                barrier: .onAllWrites)
        }
    }

    /// Resends this member's acks, signed under its current roster. The peer of a link also gets
    /// the acks received from others.
    mutating func resendSignedAcks(to link: LinkID?, _ out: inout Outbox) {
        var acks: [Ack] = []
        let claims = lockTable.contests.keys.sorted().flatMap { article in
            (lockTable.contests[article]?.pending ?? []).sorted { $0.member < $1.member }
        }
        for claim in claims {
            // This member acknowledges its own claim only after the promise is durable.
            let isGiven =
                claim.member != member
                || rounds.tally(of: claim.id, for: claim.article)?.acks[member] != nil
            if isGiven && promises[claim.article]?[claim.term] == claim.id
                && isPromiseValidAck(claim)
            {
                let ack = facts.makeAck(claim, out.signing)
                count(ack, &out)
                if claim.member != member { acks.append(ack) }
            }
            if link != nil { acks += othersAcks(of: claim) }
        }
        guard !acks.isEmpty else { return }
        if link == nil { out.add(.multicast(.acks(acks)), barrier: .onAllWrites) }
        out.send(
            .acks(acks), to: link.map { [$0] } ?? peers.linkTable.greeted(), barrier: .onAllWrites)
    }

    func othersAcks(of claim: Claim) -> [Ack] {
        let heard = rounds.tally(of: claim.id, for: claim.article)?.acks ?? [:]
        return heard.values.filter { $0.member != member }.sorted { $0.member < $1.member }
    }

    /// Counts other members' acks and relays the new ones.
    package mutating func receive(_ acks: [Ack], on source: LinkID?, _ out: inout Outbox) {
        for ack in acks {
            guard roster.includes(ack.member), ack.member != member else {
                node.drop(.notAMember)
                continue
            }
            guard let claim = lockTable.stillPendingClaim(ack.claim, of: ack.article),
                ack.acknowledges(claim)
            else {
                node.drop(.strayAck)
                continue
            }
            let held = rounds.tally(of: ack.claim, for: ack.article)?.acks[ack.member]
            guard facts.voters.isNewerAck(ack, besides: held) else { continue }
            count(ack, &out)
            relay(ack, from: source, &out)
        }
    }

    /// Relays an ack towards its claimant, the only member that needs it.
    func relay(_ ack: Ack, from source: LinkID?, _ out: inout Outbox) {
        guard ack.claim.member != member else { return }
        out.send(
            .acks([ack]),
            to: peers.relayLinks(of: ack.member, towards: ack.claim.member, from: source))
    }

    /// Counts an ack, and certifies this member's claim if that completes a majority.
    mutating func count(_ ack: Ack, _ out: inout Outbox) {
        let tally = rounds.tally(pending: ack)
        guard ack.claim.member == member, let tally,
            let mine = lockTable.stillPendingClaim(ack.claim, of: ack.article)
        else { return }
        certify(mine, by: tally, &out)
    }

    /// Republishes this member's claim with a certificate, if the acks are sufficient.
    mutating func certify(_ mine: Claim, by tally: AckTally, _ out: inout Outbox) {
        let acks = tally.acks.keys.sorted().compactMap { tally.acks[$0] }.filter {
            facts.isCurrent($0)
        }
        // Choose exactly a majority, including this member's own ack if it is valid.
        let own = acks.filter { $0.member == member }
        let majority =
            facts.voters.current?.configuration.majority ?? roster.members.count / 2 + 1
        let chosen = own + acks.filter { $0.member != member }.prefix(majority - own.count)
        let certificate = Certificate(chosen.sorted { $0.member < $1.member })
        guard facts.certifies(certificate, mine) else { return }
        var claim = mine
        claim.certificate = certificate
        claim.past = nil
        let entry = write(claim, &out)
        log.publish([entry], recording: [.ownClaim(claim, written: now.wall)], &out)
    }

    /// Returns whether an ack is already known or useless, and so need not be verified.
    package func knows(_ ack: Ack) -> Bool {
        rounds.tally(of: ack.claim, for: ack.article).map {
            !facts.voters.isNewerAck(ack, besides: $0.acks[ack.member])
        } ?? true
    }
}

extension FactSet {
    /// Returns whether an ack was given under the current roster or voter configuration.
    func isCurrent(_ ack: Ack) -> Bool {
        guard let current = voters.current else {
            return ack.rosterDigest == rosterDigest && ack.rosterSize == roster.members.count
        }
        return ack.rosterDigest == current.id.digest && current.configuration.includes(ack.member)
            && ack.rosterSize == current.configuration.voters.count
    }

    /// Returns whether a certificate shows that a majority acknowledged a claim: a majority of the
    /// voters, or of the members if the newsroom has no voters.
    func certifies(_ certificate: Certificate, _ claim: Claim) -> Bool {
        voters.current == nil
            ? certificate.establishes(claim, among: roster.members.keys)
            : voters.certifies(certificate, claim)
    }

    func makeAck(_ claim: Claim, _ signing: any Signing) -> Ack {
        let current = voters.current
        return signing.signAck(
            article: claim.article, term: claim.term, claim: claim.id,
            rosterDigest: current?.id.digest ?? rosterDigest,
            rosterSize: current?.configuration.voters.count ?? roster.members.count)
    }
}
