internal import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials

extension Event {
    /// Returns the watchers' messages in this event that are no repetitions, and records them in
    /// the conflict store.
    ///
    /// A snapshot has those that came while the watcher was away. They still matter if they concern
    /// a lock that this editor or her guest held by then, and still holds.
    func newChangeMessages(in newsroom: NewsroomMirror.View, recordingIn store: ConflictStore)
        -> [(message: ChangeMessage, by: Holder)]
    {
        (actions ?? [action].compactMap(\.self)).compactMap { action in
            guard let message = ChangeMessage(action) else { return nil }
            let emission = action.emission
            if name == .snapshot {
                guard !emission.by.isSelf, let lock = newsroom.lock(of: message.article),
                    lock.holder.isSelf || newsroom.isOwnGuest(lock.holder),
                    emission.stamp > lock.token
                else { return nil }
            }
            var isNew = true
            _ = try? store.update(message.article) { conflict in
                isNew = conflict.recordNotice(stamp: emission.stamp, from: emission.by.member)
            }
            return isNew ? (message, emission.by) : nil
        }
    }
}

extension ChangeMessage {
    /// Nil if the action is of another type, or has a field longer than any watcher sends.
    fileprivate init?(_ action: EmittedAction) {
        guard action.type == Self.actionType, let payload = action.content.payload,
            let message = try? APICoding.decode(Self.self, from: APICoding.encode(payload)),
            [message.article, message.revision, message.to, message.base].allSatisfy({
                $0?.utf8.count ?? 0 <= Limits.articleBytes
            })
        else { return nil }
        self = message
    }
}
