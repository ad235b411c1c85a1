/// What the windows say about a colleague's lock.
extension Wording {
    /// What follows the sentence about who has the article; nil while she is simply editing.
    ///
    /// - Parameter name: her name, for the beginning of a sentence.
    package func text(of state: HolderState, name: String) -> String? {
        let who = ["name": name]
        return switch state {
        case .editing: nil
        case .gone, .offline: t("{name} is offline.", who)
        case .reserved: t("{name} has reserved it, and is offline.", who)
        case .unreachable(isCutOff: true):
            join([t("You are offline."), t("{name} may still be editing.", who)])
        case .unreachable: t("{name} is offline, but may still be editing.", who)
        case .unconfirmed: t("This is not confirmed.")
        case .claimPending:
            t(
                "Your claim waits for a majority of the newsroom. A take-over then gives {name} no "
                    + "time to save.", who)
        case .removed: text(of: .excluded, about: nil)
        }
    }

    /// Nil unless she has, or may have, unsaved changes. A last known lock may be saved by now.
    package func changes(under lock: Lock, name: String) -> String? {
        guard let changes = lock.changes?.state, changes.isUnsaved else { return nil }
        return changes == .unsaved && lock.state != .unverified
            ? t("{name} has unsaved changes.", ["name": name])
            : t("{name} may have unsaved changes.", ["name": name])
    }

    package func title(of offer: HolderState.Offer) -> String {
        switch offer {
        case .ask: t("Ask")
        case .wait: t("Wait")
        case .take: t("Take over")
        case .takeAnyway: t("Take over anyway")
        case .withdraw: t("Withdraw")
        }
    }

    /// The message for an editor who has opened a colleague's file.
    package func alert(about lock: Lock, _ state: HolderState) -> String {
        let values = ["name": holder(of: lock), "time": time(lock.since)]
        let fact =
            state.isVerified
            ? t("{name} has held {article} since {time}.", values)
            : t("{name} had {article} last.", values)
        if state == .editing {
            return join([fact, t("Do not save it, but ask for it or wait in line.")])
        }
        let name = isForTerminal ? lock.holder.editor : subject(lock.holder)
        let unsaved = changes(under: lock, name: name)
        let mayTake = state.offers.contains { $0 == .take || $0 == .takeAnyway }
        let risk = unsaved != nil && mayTake ? t("A take-over leaves those changes behind.") : nil
        return join([fact, text(of: state, name: name), unsaved, risk, t("Do not save it.")])
    }
}

extension Event {
    /// The alert `fileHeld` about a colleague's lock, with the two buttons of its notification.
    ///
    /// - Parameter isLooking: whether the daemon is still listening for colleagues, or syncing.
    package static func holderAlert(
        _ lock: Lock, _ state: HolderState, isLooking: Bool, in words: Wording
    ) -> Event {
        // A notification cannot ask again after a refusal, which is certain here.
        let state =
            state == .unconfirmed(isCutOff: true) && !isLooking
            ? .unreachable(isCutOff: true) : state
        let terminal = Wording(terminalAbout: lock.article, now: words.now)
        return Event(.fileHeld, terminal.alert(about: lock, state), of: lock.article) {
            $0.lock = lock
            $0.editorText = words.alert(about: lock, state)
            // She may be heard in a moment.
            $0.offers = Array(state.offers.filter { !isLooking || $0 != .takeAnyway }.prefix(2))
        }
    }
}
