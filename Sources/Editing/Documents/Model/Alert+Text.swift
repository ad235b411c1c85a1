package import BylineClient

extension Alert {
    /// The message for a terminal, without initial capital or final period.
    package func text(about article: String, now: Timestamp) -> String {
        text(about: article, Wording(terminalAbout: article, now: now))
    }

    package func text(about id: String, _ words: Wording) -> String {
        words.join(words.sentences(of: self, about: id))
    }
}

extension FileAlert {
    /// The request that shows an alert to this machine's editor.
    package init(_ alert: Alert, about article: String, _ words: Wording, session: String? = nil) {
        let text = alert.text(about: article, now: words.now).withoutControls
        self.init(alert.event, article: article, text: text, session: session)
        editorText = alert.text(about: article, words)
        writer = alert.writer
        if alert.asksToReload { endsWhenRead = true }
        if alert.recurs { recurs = true }
        if alert.pointsToVersion { keptVersion = true }
        if alert.reportsLostText { lostText = true }
        if case .held = alert { describesHolder = true }
    }
}

extension Wording {
    fileprivate func sentences(of alert: Alert, about id: String) -> [String?] {
        let reload = t("Reload the file before you edit it.")
        switch alert {
        // The daemon adds what it knows about the holder.
        case .held(let lock):
            let values = ["name": holder(of: lock), "time": time(lock.since)]
            return [t("{name} has held {article} since {time}.", values), t("Do not save it.")]
        case .openOutside(let outside): return [outside.warning(in: self)]
        case .openedElsewhere(let outside):
            let place = ["program": outside.opener]
            return [
                t("Somebody else may have opened {article} in {program} while you hold it.", place),
                outside.ambiguity(in: self), t("Ask them to close it without saving."),
            ]
        case .unprotected(let cause):
            return [t("{article} is open, but you do not hold it: {cause}.", ["cause": cause])]
        case .note(let handover):
            return [t("{article}: {message}", ["message": text(of: handover)])]
        case .stale(let save):
            return [absence(of: save), t("Wait until it arrives before you edit.")]
        case .arrived(let save):
            let who = ["name": name(save.by)]
            return [t("The version of {article} that {name} saved has arrived.", who), reload]
        case .outdated(let save): return [outdating(by: save), reload]
        case .unread(let save): return unreadText(of: save)
        case .savedOverChanges(let arrived, let kept):
            return staleSave(overTextFrom: arrived, keptAs: kept)
        case .overwritten(let revision, let time, let author):
            return overwrite(of: revision, keptAt: time, by: author)
        case .savedOverNewer(let save): return staleSave(over: save)
        case .replaced(_, let author):
            return [
                t(
                    "{name} saved {article} over your version, and that version may lack your "
                        + "changes.",
                    ["name": subject(author)]),
                t("Compare the two."),
            ]
        case .changed(let notice, let holder, let source, let isKept):
            return [
                text(
                    of: change(notice, from: source),
                    whileHeldBy: holder.isThisEditor ? nil : holder),
                isKept && notice.kind != .renamed
                    ? t("Byline has kept the version from before.") : nil,
            ]
        case .savedWithoutLock(let holder, let isHolderTold, let isKept):
            let kept = isKept ? t("Byline has kept yours.") : nil
            return saveWithoutLock(of: holder, isHolderTold: isHolderTold) + [kept]
        case .savedUnderOldName(let new): return saveUnderOldName(movedTo: new == id ? nil : new)
        case .saveBlocked:
            return [
                t("{article} has changed since you lost it, so LibreOffice will not save over it."),
                t("Use Save As for your text, then open the file again."),
            ]
        case .conflict(let conflict):
            return [conflict.description(self), t("Merge or compare them.")]
        case .yielding(nil): return [t("{article} is being handed over.")]
        case .yielding(let recipient):
            return [t("{article} is being handed over to {name}.", ["name": name(recipient)])]
        case .lost(let cause) where isForTerminal: return [cause]
        case .lost, .released: return [t("You no longer hold {article}.")]
        }
    }

    private func absence(of save: Revision) -> String {
        let values = ["name": subject(save.by), "time": time(save.at)]
        if save.isUnnamed {
            return t(
                "{name} saved a newer version of {article} at {time}, and it may not have reached "
                    + "this machine.",
                values)
        }
        return t(
            "{name} saved a newer version of {article} at {time}, and it has not reached this "
                + "machine.",
            values)
    }

    /// Returns the sentence that says that a save has made the editor's window outdated.
    ///
    /// If the save is her own, it is described as a merge, because no other save of hers outdates
    /// her window.
    private func outdating(by save: Revision?) -> String {
        guard let save else {
            return t("{article} has changed, and your window may have the older version.")
        }
        let values = ["name": subject(save.by), "time": time(save.at)]
        return save.by.isThisEditor
            ? t(
                "You merged {article} at {time}, and your window may have the older version.",
                values)
            : t(
                "{name} saved {article} at {time}, and your window may have the older version.",
                values
            )
    }

    private func unreadText(of save: Revision?) -> [String?] {
        let fact = save.map {
            t("{name} saved {article} at {time}.", ["name": subject($0.by), "time": time($0.at)])
        }
        return [
            fact ?? t("{article} has changed since it was last opened on this machine."),
            t("If you have it open, reload it before you edit it."),
        ]
    }

    private func staleSave(overTextFrom arrival: Timestamp, keptAs revision: String?) -> [String?] {
        let fact = t(
            "Your save of {article} lacks the changes that arrived at {time}.",
            ["time": time(arrival)])
        guard let revision else {
            return [fact, t("Ask who made them: their machine may have a copy.")]
        }
        guard isForTerminal else {
            return [
                fact, t("Byline has kept the version with those changes under Earlier versions."),
            ]
        }
        return [
            fact,
            "Byline has kept that version, which `byline versions` lists as \(revision.prefix(8))",
        ]
    }

    private func overwrite(of revision: String, keptAt: Timestamp, by author: Holder) -> [String?] {
        let fact = t(
            "{name} saved {article} over your version of {time}, without your changes.",
            ["name": subject(author), "time": time(keptAt)])
        guard isForTerminal else {
            return [fact, t("Your version is kept under Earlier versions.")]
        }
        return [fact, "`byline versions` lists your version as \(revision.prefix(8))"]
    }

    private func staleSave(over save: Revision?) -> [String?] {
        guard let save else {
            return [
                t(
                    "{article} had changed since you opened it, so your save may have replaced a "
                        + "colleague's text. Ask who has worked on it.")
            ]
        }
        let values = ["name": name(save.by), "time": time(save.at)]
        let fact =
            save.by.isThisEditor
            ? t(
                "You saved {article} over the version that you merged at {time}, and your text "
                    + "may lack those changes.",
                values)
            : t(
                "You saved {article} over the version that {name} saved at {time}, and your text "
                    + "may lack those changes.",
                values)
        return [fact, t("Compare the two.")]
    }

    private func saveWithoutLock(of holder: Holder, isHolderTold: Bool) -> [String?] {
        let who = ["name": name(holder)]
        if isHolderTold || holder.isSelf {
            return [
                t("You saved {article}, but it is held by {name}. Merge the two versions.", who)
            ]
        }
        return [
            t("You saved {article} without its lock, and {name} may still be editing it.", who),
            t("Byline compares your saves when you are both connected."),
        ]
    }

    /// Returns the sentences about a save under a file's old name.
    ///
    /// - Parameter new: the article's new id; nil if only the encoding of the name has changed.
    private func saveUnderOldName(movedTo new: String?) -> [String?] {
        guard let new else {
            return [
                t(
                    "{article} was renamed to another encoding of its accents, and then saved "
                        + "under its old name, which may not be synced."),
                t("Use Save As to replace the other file of that name."),
            ]
        }
        return [
            t(
                "{article} was saved under its old name, so {file} lacks that change.",
                ["file": new]),
            t("Move the file again, or save it under the new name."),
        ]
    }
}
