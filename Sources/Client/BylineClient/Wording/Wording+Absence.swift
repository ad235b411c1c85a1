/// What becomes of a lock whose holder is gone.
extension Wording {
    package func text(of absence: GoneHolder, from lock: Lock) -> String {
        join([fact(of: absence, lock), prospect(absence, lock)])
    }

    /// Takes the place of advice to ask the holder, or to wait for an answer.
    func text(of answer: LockAnswer, whileGone absence: GoneHolder, _ lock: Lock) -> String {
        let values = ["name": holder(of: lock), "place": "\(answer.place ?? 1)"]
        let place =
            answer.outcome == .refused
            ? nil : t("You are number {place} in line for {article}.", values)
        if lock.isUnsaved {
            var withoutNote = lock
            withoutNote.away = nil
            return join([place, t("{name} is offline.", values), blockage(by: withoutNote)])
        }
        if let place { return join([place, text(of: absence, from: lock)]) }
        let next = advice(t("Wait in line, or take it over."))
        if lock.isKeptByReservation { return join([fact(of: absence, lock), next]) }
        let holding = t("{name} holds {article}, but is offline.", values)
        return join([holding, prospect(absence, lock), next])
    }

    private func fact(of absence: GoneHolder, _ lock: Lock) -> String {
        let who = ["name": subject(absence.holder)]
        if lock.isKeptByReservation {
            return t("{name} has reserved {article}, and is offline.", who)
        }
        return switch lock.changes?.state {
        case .unsaved?: t("{name} is offline, and has unsaved changes.", who)
        case .possiblyUnsaved?: t("{name} is offline, and may have unsaved changes.", who)
        default: t("{name} is offline.", who)
        }
    }

    private func prospect(_ absence: GoneHolder, _ lock: Lock) -> String {
        if lock.isUnsaved { return t("You can wait, or take it over.") }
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
