/// What becomes of a lock whose holder is gone.
extension Wording {
    package func text(of absence: GoneHolder, from lock: Lock) -> String {
        join([fact(of: absence, lock), prospect(absence, lock)])
    }

    /// Takes the place of advice to ask the holder, or to wait for an answer.
    func text(of answer: LockAnswer, whileGone absence: GoneHolder, _ lock: Lock) -> String {
        let values = ["name": holder(of: lock), "place": "\(answer.place ?? 1)"]
        let outlook = detail(lock.isUnsaved ? blockage(by: lock) : nil) ?? prospect(absence, lock)
        guard answer.outcome == .refused else {
            let place = t("You are number {place} in line for {article}.", values)
            return join([place, fact(of: absence, lock), outlook])
        }
        if answer.refusal == .needsConfirmation {
            let offline = t("{name} is offline.", ["name": subject(absence.holder)])
            return join([offline, blockage(by: lock)])
        }
        let next = lock.isUnsaved ? nil : advice(t("Wait in line, or take it over."))
        if lock.isKeptByReservation { return join([fact(of: absence, lock), next]) }
        return join([t("{name} holds {article}, but is gone.", values), outlook, next])
    }

    private func fact(of absence: GoneHolder, _ lock: Lock) -> String {
        let who = ["name": subject(absence.holder)]
        return lock.isKeptByReservation
            ? t("{name} has reserved {article}, and is offline.", who) : t("{name} is gone.", who)
    }

    private func prospect(_ absence: GoneHolder, _ lock: Lock) -> String {
        if lock.isUnsaved {
            return t("Only a take-over gets it, because it may have unsaved changes.")
        }
        if lock.isKeptByReservation {
            return t("It stays reserved until it is released or taken over.")
        }
        let values = ["name": name(absence.next), "time": length(seconds: absence.seconds)]
        return switch (absence.next, absence.seconds) {
        case (nil, 0): t("Anyone may claim it.")
        case (nil, _): t("Anyone may claim it in {time}.", values)
        case (let next?, 0) where next.isSelf: t("It passes to you in a moment.")
        case (let next?, _) where next.isSelf: t("It passes to you in {time}.", values)
        case (_, 0): t("It goes to {name} next.", values)
        default: t("It passes to {name}, who is next in line, in {time}.", values)
        }
    }
}
