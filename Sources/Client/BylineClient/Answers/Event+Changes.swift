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
        let isYou = lock?.holder.isSelf == true && lock?.holder.agent == nil
        let hold = isYou ? "hold" : "holds"
        let isUnsaved = lock?.changes?.state.isUnsaved == true
        let (be, have) = isYou ? ("are", "have") : ("is", "has")
        switch name {
        case .orphaned where isUnsaved:
            let verb = lock?.changes?.state == .unsaved ? have : "may have"
            return "\(holder) \(be) offline, and \(verb) unsaved changes in \(article)"
        case .orphaned where lock?.line.isEmpty == false:
            return "\(holder) \(be) offline, so the first in line gets \(article)"
        case .orphaned: return "\(holder) \(be) offline, so anyone may claim \(article)"
        case .claimed: return "\(holder) claimed \(article)"
        case .released: return "nobody holds \(article) any more"
        case .restored: return "\(holder) \(be) online again, and still \(hold) \(article)"
        case .unverified: return "this machine cannot confirm that \(holder) \(hold) \(article)"
        case .verified:
            let saves = isUnsaved && isYou ? ". No colleague has saved it meanwhile" : ""
            return "it is confirmed that \(holder) still \(hold) \(article)\(saves)"
        case .pending:
            let machines = lock?.missing.map {
                $0.count == 1 ? "1 more machine" : "\($0.count) more machines"
            }
            return "\(holder) claimed \(article), which \(machines ?? "a majority") must confirm"
        case .withdrawn: return "\(by.map(naming) ?? "someone") withdrew a claim of \(article)"
        default: return "\(article): \(name.rawValue)"
        }
    }

    /// Returns the event for a member who appeared or is gone.
    public static func member(_ presence: Presence, isHere: Bool) -> Event {
        let who = "\(presence.editor) on \(presence.device)"
        return Event(
            isHere ? .memberHere : .memberGone, "\(who) is \(isHere ? "online" : "offline")"
        ) {
            $0.presence = [presence]
        }
    }
}
