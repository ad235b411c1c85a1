internal import Replication

/// Ends this member's waits and asks at their deadlines.
///
/// Deadlines are wall-clock times, because the monotonic clock does not survive a restart. Only
/// this machine's own clock is read, so a colleague's wrong clock has no effect, and
/// `followClockStep` moves them when it is set.
extension LockLayer {
    /// Withdraws everything that has expired. Runs on waking, so that the first beacon after a
    /// suspend already announces the withdrawal.
    package mutating func expireWaits(_ out: inout Outbox) {
        guard !waitQueue.waits.isEmpty, membership.isActive, !peers.isDuplicated(member) else {
            return
        }
        for article in waitQueue.waits.keys.sorted() { expireWait(for: article, &out) }
    }

    mutating func expireWait(for article: ArticleID, _ out: inout Outbox) {
        guard let (remaining, notice) = expiry(of: article) else { return }
        storePlace(remaining, having: notice, &out)
    }

    /// Drops expired waits and asks before the wait requests are rewritten, such as at startup. No
    /// withdrawal is needed, and no holder sees the old ask again.
    mutating func dropExpiredWaits(_ out: inout Outbox) {
        for article in waitQueue.waits.keys.sorted() {
            guard let (remaining, notice) = expiry(of: article) else { continue }
            guard let wait = remaining.wait else {
                forgetWait(for: article, having: notice, &out)
                continue
            }
            _ = waitQueue.store(wait, for: remaining.waiters)
            if let notice { recordReceivedAnswer(notice, &out) }
            out.write([.ownWish(wait)])
        }
    }

    /// Returns the remainder of a wait after a deadline, and the editor's notice; nil if no
    /// deadline has passed.
    private mutating func expiry(
        of article: ArticleID
    ) -> (remaining: OwnPlace, notice: ReceivedAnswer?)? {
        guard let own = waitQueue.ownPlace(for: article) else { return nil }
        let ask = own.entry.ask
        let askDeadline = ask.map {
            own.askDeadline ?? log.pastRuns.lastAlive.deadline(after: $0.lifetime)
        }
        let wall = now.wall
        let isAskOver = askDeadline.map { wall >= $0 } ?? false
        var remaining = own
        remaining.removeWaiters { waiter in
            guard let deadline = waiter.deadline else { return isAskOver && waiter.isOnlyAsking }
            return wall >= deadline
        }
        guard isAskOver || remaining.waiters.count < own.waiters.count else { return nil }
        // A wait whose turn came in time has led to a claim, and the claim decides.
        guard claims.ownPending(article) == nil, !isFulfilled(own.entry),
            claims.lockTable.lock(of: article)?.member != member
        else { return nil }
        guard isAskOver || remaining.waiters.isEmpty else { return (remaining, nil) }
        // A program that waits in a session reports the timeout itself.
        guard ask != nil || own[nil] != nil else { return (remaining, nil) }
        let answer = Answer(
            article: article, asker: member, ask: ask?.lamport ?? node.clock.tick(),
            word: .declined,
            message: nil)
        remaining.closeAsk()
        return (remaining, ReceivedAnswer(answer: answer, by: member, at: wall))
    }
}
