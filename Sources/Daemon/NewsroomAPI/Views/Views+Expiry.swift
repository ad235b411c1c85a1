internal import BylineClient
internal import Newsroom
internal import Replication

/// Messages about waits and asks that ran out of time.
extension Views {
    /// The notice of an expired request. It describes the article as it is when the notice is read.
    func expiry(_ heard: ReceivedAnswer) -> Event {
        let article = heard.answer.article
        let lock = lock(of: article)
        let isInLine = state.ownWait(for: article) != nil
        var text = "your request for \(article) expired"
        if lock?.holder.isSelf != true {
            text += isInLine ? ", but you are still in line" : ", and you are no longer in line"
        }
        let detector = state.peers.detector
        if detector.isVerified, detector.isCaughtUp, state.peers.connectivity.cutOffReason == nil {
            text += "; " + (lock.map(Self.holding) ?? "it is free now")
        }
        return Event(.answered, text, of: "\(article)") {
            $0.by = lock?.holder ?? holder(state.member)
            $0.answer = .expired
            $0.lock = lock
            $0.notice = "\(heard.id)"
            $0.at = timestamp(heard.at)
        }
    }

    private static func holding(_ lock: Lock) -> String {
        lock.holder.isSelf ? "you hold it now" : "\(lock.holder) holds it now"
    }
}

extension LockAnswer {
    /// This answer, reworded as the final answer of a wait that timed out.
    var afterTimeout: LockAnswer {
        guard !outcome.isSuccess, !outcome.isOpen, refusal != .expired else { return self }
        return LockAnswer(
            outcome, "the wait timed out: \(text)", lock: lock, refusal: refusal, next: next)
    }
}
