/// What becomes of a lock whose holder is gone.
extension Wording {
    package func text(of absence: GoneHolder, from lock: Lock) -> String {
        join([t("{name} is gone.", ["name": subject(absence.holder)]), prospect(absence, lock)])
    }

    /// Takes the place of advice to ask her, or to wait for her.
    func text(of answer: LockAnswer, whileGone absence: GoneHolder, _ lock: Lock) -> String {
        let values = ["name": holder(of: lock), "place": "\(answer.place ?? 1)"]
        let isRefused = answer.outcome == .refused
        let fact =
            isRefused
            ? t("{name} holds {article}, but is gone.", values)
            : t("You are number {place} in line for {article}.", values)
        let isUnsaved = lock.changes?.state.isUnsaved == true
        return join([
            fact, isRefused ? nil : t("{name} is gone.", ["name": subject(absence.holder)]),
            detail(isUnsaved ? blockage(by: lock) : nil) ?? prospect(absence, lock),
            isRefused && !isUnsaved ? t("Wait in line, or take it over.") : nil,
        ])
    }

    private func prospect(_ absence: GoneHolder, _ lock: Lock) -> String {
        if lock.changes?.state.isUnsaved == true {
            return t("Only a take-over gets it, because it may have unsaved changes.")
        }
        let values = ["name": name(absence.next), "time": length(seconds: absence.seconds)]
        return switch (absence.next, absence.seconds) {
        case (nil, 0): t("Anyone may claim it.")
        case (nil, _): t("Anyone may claim it in {time}.", values)
        case (let next?, 0) where next.isSelf: t("It passes to you in a moment.")
        case (let next?, _) where next.isSelf: t("It passes to you in {time}.", values)
        case (_, 0): t("It is reserved for {name}.", values)
        default: t("It passes to {name}, who is next in line, in {time}.", values)
        }
    }
}
