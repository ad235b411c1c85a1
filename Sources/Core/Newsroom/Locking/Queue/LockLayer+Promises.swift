internal import Replication

/// The time by which a holder expects to finish, as told to one member in the queue.
struct Promise: Hashable, Sendable {
    let article: ArticleID
    /// The asker, with the stamp of its wait request.
    let wait: StampID
    /// The holder, with the first stamp of its lock.
    let lock: StampID
    let time: WallTime
}

/// An answer carries only a duration, and is deleted once it has been delivered. So the holder's
/// and the asker's daemon each keep the promised time in memory. It is only for display.
extension LockLayer {
    /// Returns the promised time until it has passed, or the lock or the wait has ended.
    public func promisedTime(for request: WaitEntry) -> WallTime? {
        guard !promises.isEmpty, let lock = lockID(of: request.article) else { return nil }
        return promises.first { $0.wait == request.id && $0.lock == lock && $0.time > now.wall }?
            .time
    }

    /// Replaces the promise of an earlier answer to the same request.
    mutating func notePromise(_ answer: Answer.AnswerKind, to request: WaitEntry) {
        promises = promises.filter { [time = now.wall] in
            $0.time > time && ($0.article, $0.wait.member) != (request.article, request.member)
        }
        guard case .later(let delay) = answer, let lock = lockID(of: request.article) else {
            return
        }
        let time = now.wall.deadline(after: delay)
        promises.insert(Promise(article: request.article, wait: request.id, lock: lock, time: time))
    }

    private func lockID(of article: ArticleID) -> StampID? {
        claims.lockTable.lock(of: article).map {
            StampID(lamport: $0.origin.lamport, member: $0.member)
        }
    }
}

extension WaitEntry {
    fileprivate var id: StampID { StampID(lamport: lamport, member: member) }
}
