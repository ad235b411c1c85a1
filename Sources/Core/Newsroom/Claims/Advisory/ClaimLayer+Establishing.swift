package import Replication

/// Establishes claims under the `advisory` policy. Once a majority has acknowledged a claim, the
/// claimant signs it again, marked as established. See Protocol.md, Advisory policy.
///
/// A member batches its acks for `NewsroomLimits.ackBatchDelay`. Many claims then cost one
/// transaction and one packet, and neither delays the propagation of a claim.
extension ClaimLayer {
    /// Queues an ack for the article's holder, once per run of the holder's daemon.
    mutating func queueAck(of article: ArticleID, _ out: inout Outbox) {
        guard let (_, ack) = dueAck(article), advisoryAcks.queueAck(ack, of: article) else {
            return
        }
        out.add(.gather)
    }

    /// Returns the article's lock and the ack that is due for it, if another member holds it.
    private func dueAck(_ article: ArticleID) -> (claim: Claim, ack: GivenAck)? {
        guard let claim = lockTable.lock(of: article), claim.member != member,
            let run = log.replica.namespaces[claim.member]?.current?.instance
        else { return nil }
        return (claim, GivenAck(claim: claim.id, run: run))
    }

    /// Sends the queued acks. Each is a promise that is persisted first, because a member
    /// acknowledges only one claim per term.
    ///
    /// A promise to a removed member is void. That member's claim has been discarded, so a claimant
    /// that never saw it reuses the term.
    package mutating func flushQueuedAcks(_ out: inout Outbox) {
        let articles = advisoryAcks.takeQueuedAcks()
        guard !membership.isOutsider, !peers.duplicateWatch.isSilent, roster.includes(member) else {
            return
        }
        var acks: [PlainAck] = []
        for article in articles {
            guard let (claim, ack) = dueAck(article) else { continue }
            let promised = promises[article]?[claim.term]
            let isVoid = promised.map { !roster.includes($0.member) } ?? false
            guard isVoid || promised ?? claim.id == claim.id else { continue }
            guard !promises.mayHavePromised(claim.term, of: article) else {
                node.mark(.forgottenPromiseKept)
                continue
            }
            if isVoid { node.mark(.promiseVoided) }
            if promised != claim.id {
                guard promises.hasRoom(forPromiseTo: claim.member) else {
                    log.refuse(.promises, of: claim.member)
                    continue
                }
                out.write(promises.revoke(claim.term, of: article))
                promise(claim, &out)
                if peers.needsRelay(to: claim.member) {
                    ackRetries.begin(for: claim.member, of: article, at: moment)
                }
            }
            advisoryAcks.recordSentAck(ack, of: article)
            acks.append(PlainAck(article: article, claim: claim.id))
        }
        send(acks, &out)
    }

    /// Sends each claimant its acks over a direct link. Acks for claimants without a link go out in
    /// one multicast message, and also to a relay if multicast does not reach the claimant.
    private mutating func send(_ acks: [PlainAck], _ out: inout Outbox) {
        var others: [PlainAck] = []
        for claimant in Set(acks.map(\.claim.member)).sorted() {
            let own = acks.filter { $0.claim.member == claimant }
            if let link = peers.linkTable.direct(to: claimant) {
                out.send(.plainAcks(own, by: member), to: [link], barrier: .onAllWrites)
                continue
            }
            others += own
            if !peers.isReachedByMulticast(claimant),
                let link = peers.nextHop(towards: claimant, except: nil)
            {
                let message = Message.relayedAcks(own, by: member, hops: NewsroomLimits.ackHops)
                out.send(message, to: [link], barrier: .onAllWrites)
            }
        }
        if !others.isEmpty {
            out.add(.multicast(.plainAcks(others, by: member)), barrier: .onAllWrites)
        }
    }

    /// Handles acks that were not relayed. Acks of other members' claims are ignored.
    package mutating func receive(
        _ acks: [PlainAck], by voter: MemberID, on source: LinkID?, _ out: inout Outbox
    ) {
        guard roster.includes(voter), voter != member,
            source.map({ peers.linkTable.links[$0]?.member == voter }) ?? true
        else { return node.drop(.notAMember) }
        count(acks, by: voter, &out)
    }

    mutating func count(_ acks: [PlainAck], by voter: MemberID, _ out: inout Outbox) {
        var articles: [ArticleID] = []
        for ack in acks where ack.claim.member == member {
            guard lockTable.lock(of: ack.article)?.id == ack.claim, !needsMajority else {
                node.drop(.strayAck)
                continue
            }
            advisoryAcks.count(voter, for: ack)
            articles.append(ack.article)
        }
        establish(articles, &out)
    }

    /// Republishes this member's claims as established if a majority, including this member, has
    /// acknowledged them. Uses one transaction and one message.
    mutating func establish(_ articles: [ArticleID], _ out: inout Outbox) {
        var entries: [NewsroomEntry] = []
        var records: [Record] = []
        for article in articles {
            guard var mine = lockTable.lock(of: article), mine.member == member,
                !mine.isEstablished, let voters = advisoryAcks.voters(for: mine),
                voters.contains(member), roster.isMajority(voters),
                !rivalries.contested.contains(article)
            else { continue }
            let term = mine.term
            mine.isEstablished = true
            if mine.tenure?.established == nil { mine.tenure?.established = term }
            entries.append(write(mine, &out))
            records.append(.ownClaim(mine, written: now.wall))
        }
        guard !entries.isEmpty else { return }
        log.publish(entries, recording: records, &out)
        peers.cancelEarlyBeacon()
    }

    /// Counts this member's ack of its own claim, which is now durable.
    mutating func countOwnPlainAck(for claim: StampID, _ article: ArticleID, _ out: inout Outbox) {
        guard roster.includes(member), lockTable.lock(of: article)?.id == claim else { return }
        advisoryAcks.count(member, for: PlainAck(article: article, claim: claim))
        establish([article], &out)
    }

    /// Queues the acks for the peer of a link again, or those for all holders.
    mutating func resendPlainAcks(to link: LinkID?, _ out: inout Outbox) {
        let holder = link.flatMap { peers.linkTable.links[$0]?.member }
        // A link that this one replaces may have lost an ack, also of an established claim.
        for article in advisoryAcks.forgetGivenAcks(
            to: holder, in: lockTable, includingEstablished: true)
        { queueAck(of: article, &out) }
    }
}
