/// What the last holder left behind.
extension Wording {
    package func text(of handover: HandoverReport) -> String {
        guard let note = handover.note else { return changes(in: handover) }
        let values = ["name": subject(handover.from), "note": note]
        let quoted =
            isYou(handover.from)
            ? t("You left a note: \"{note}\".", values)
            : t("{name} left a note: \"{note}\".", values)
        return join([quoted, handover.state == .unknown ? nil : changes(in: handover)])
    }

    private func changes(in handover: HandoverReport) -> String {
        let from = handover.from
        let revision = handover.revision.flatMap { $0.isFileRevision ? nil : $0 }
        let values = ["name": subject(from), "revision": revision ?? ""]
        let place = ["editor": from.editor, "device": from.device]
        return switch (handover.state, isYou(from)) {
        case (.saved, true) where revision == nil: t("You saved it.")
        case (.saved, true): t("You saved it as revision {revision}.", values)
        case (.saved, false) where revision == nil: t("{name} saved it.", values)
        case (.saved, false): t("{name} saved it as revision {revision}.", values)
        case (.unchanged, true): t("You had nothing to save.")
        case (.unchanged, false): t("{name} had nothing to save.", values)
        case (.unsaved, _): t("Unsaved changes by {editor} remain on {device}.", place)
        case (.possiblyUnsaved, _): t("Unsaved changes by {editor} may remain on {device}.", place)
        case (_, true): t("It is unknown whether you had unsaved changes.")
        default: t("It is unknown whether {name} had unsaved changes.", ["name": name(from)])
        }
    }
}
