internal import Replication

/// Ends this member's waits and asks at their deadlines.
///
/// Deadlines are wall-clock times, because the monotonic clock does not survive a restart. Only
/// this machine's own clock is read, so a colleague's wrong clock has no effect.
extension LockLayer {
    /// Withdraws everything that has expired. Runs on waking, so that the first beacon after a
    /// suspend already announces the withdrawal.
    package mutating func expireWaits(_ out: inout Outbox) {
        guard !waitQueue.waits.isEmpty, membership.isActive, !peers.isCloned(member) else { return }
        for article in waitQueue.waits.keys.sorted() { expireWait(for: article, &out) }
    }

    mutating func expireWait(for article: ArticleID, _ out: inout Outbox) {
        guard let (remaining, notice) = expiry(of: article) else { return }
        guard let remaining else { return leaveLine(article, having: notice, &out) }
        storeWait(remaining, stamp: nil, having: notice, &out)
    }

    /// Drops expired waits and asks before the wait requests are rewritten, such as at startup. No
    /// withdrawal is needed, and no holder sees the old ask again.
    mutating func dropExpiredWaits(_ out: inout Outbox) {
        for article in waitQueue.waits.keys.sorted() {
            guard let (remaining, notice) = expiry(of: article) else { continue }
            guard let remaining else {
                forgetWait(for: article, having: notice, &out)
                continue
            }
            _ = waitQueue.store(remaining)
            if let notice { recordReceivedAnswer(notice, &out) }
            out.write([.ownWish(remaining)])
        }
    }

    /// Returns the remainder of a wait after a deadline, and the editor's notice; nil if no
    /// deadline has passed.
    private mutating func expiry(
        of article: ArticleID
    ) -> (remaining: Wait?, notice: ReceivedAnswer?)? {
        guard var wait = waitQueue.waits[article] else { return nil }
        let ask = wait.wish.ask
        let askDeadline = ask.map {
            wait.askDeadline ?? log.pastRuns.lastAlive.deadline(after: $0.lifetime)
        }
        let isAskOver = askDeadline.map { now.wall >= $0 } ?? false
        let isOver = wait.deadline.map { now.wall >= $0 } ?? (isAskOver && wait.isOnlyAsking)
        // A wait whose turn came in time has led to a claim, and the claim decides.
        guard isOver || isAskOver, ownPending(article) == nil, !isFulfilled(wait.wish),
            lockTable.lock(of: article)?.member != member
        else { return nil }
        // A program that waits in a session reports the timeout itself.
        guard ask != nil || wait.session == nil else { return (nil, nil) }
        let answer = Answer(
            article: article, asker: member, ask: ask?.lamport ?? node.clock.tick(),
            word: .declined,
            message: nil)
        wait.closeAsk()
        return (isOver ? nil : wait, ReceivedAnswer(answer: answer, by: member, at: now.wall))
    }
}
