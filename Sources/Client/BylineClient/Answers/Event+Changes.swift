/// Events that can be derived by comparing two snapshots. The daemon emits them as they happen, and
/// ``WatchMemory`` reconstructs them after a reconnect, so both create them here.
extension Event {
    /// Returns the event for a change of an article's lock.
    ///
    /// - Parameters:
    ///   - name: the kind of change.
    ///   - article: the article whose lock changed.
    ///   - desk: the desk of the claim that changed.
    ///   - lock: the current lock, or the pending claim.
    ///   - by: the member who withdrew a claim.
    public static func change(
        _ name: EventName, of article: String, desk: String? = nil, lock: Lock?, by: Holder? = nil
    ) -> Event {
        change(name, of: article, desk: desk, lock: lock, by: by, naming: \.description)
    }

    package static func change(
        _ name: EventName, of article: String, desk: String?, lock: Lock?, by: Holder?,
        naming: (Holder) -> String
    ) -> Event {
        Event(name, sentence(name, article, lock, by, naming), of: article) {
            $0.desk = desk
            $0.lock = lock
            $0.by = by
        }
    }

    private static func sentence(
        _ name: EventName, _ article: String, _ lock: Lock?, _ by: Holder?,
        _ naming: (Holder) -> String
    ) -> String {
        let holder = lock.map { naming($0.holder) } ?? "someone"
        let isOwn = lock?.holder.isSelf == true
        let holds = isOwn || lock == nil ? "you hold" : "\(holder) holds"
        let isUnsaved = lock?.changes?.state.isUnsaved == true
        switch name {
        case .orphaned where isUnsaved:
            let verb = lock?.changes?.state == .unsaved ? "with" : "and may have"
            return
                "\(holder) is gone \(verb) unsaved changes in \(article); only a take-over gets it"
        case .verified where isUnsaved && isOwn:
            return "\(article) is verified: you hold it, and no colleague has saved it meanwhile"
        case .claimed: return "\(holder) claimed \(article)"
        case .released: return "\(article) was released; it is free"
        case .orphaned: return "\(holder) is gone; anyone may claim \(article)"
        case .restored: return "\(holder) \(isOwn ? "are" : "is") back with \(article)"
        case .unverified:
            return "\(article) is unverified: this machine cannot tell whether \(holds) it"
        case .verified: return "\(article) is verified: \(holds) it"
        case .pending:
            let acks = lock?.missing.map { $0.count == 1 ? "1 ack is" : "\($0.count) acks are" }
            return "\(holder) claimed \(article), and "
                + (acks.map { "\($0) missing" } ?? "is waiting for acks")
        case .withdrawn:
            let who = by.map { "\(naming($0)) \($0.isSelf ? "have" : "has")" } ?? "someone has"
            return "\(who) withdrawn a claim of \(article)"
        default: return "\(article): \(name.rawValue)"
        }
    }

    /// Returns the event for a member who appeared or is gone.
    public static func member(_ presence: Presence, isHere: Bool) -> Event {
        let who = "\(presence.editor) on \(presence.device)"
        return Event(isHere ? .memberHere : .memberGone, "\(who) is \(isHere ? "here" : "gone")") {
            $0.presence = [presence]
        }
    }
}
