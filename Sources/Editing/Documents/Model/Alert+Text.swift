package import BylineClient

extension Alert {
    /// The message for a terminal, without initial capital or final period.
    package func text(about article: String, now: Timestamp) -> String {
        text(about: article, Wording(terminalAbout: article, now: now))
    }

    package func text(about id: String, _ words: Wording) -> String {
        words.join(clauses(about: id, words))
    }

    private func clauses(about id: String, _ words: Wording) -> [String?] {
        let article = words.article
        let reload = "reload the file before you edit it"
        switch self {
        case .held(let lock):
            return [
                "\(words.holder(of: lock)) has held \(article) since \(words.time(lock.since))",
                "do not save it, but ask for it or wait in line",
            ]
        case .openOutside(let outside): return [outside.warning]
        case .openedElsewhere(let outside):
            return [
                "somebody else may have opened \(article) in \(outside.opener) while you hold it",
                outside.ambiguity, "ask them to close it without saving",
            ]
        case .unprotected(let cause):
            return ["\(article) is open, but you do not hold it: \(cause)"]
        case .note(let handover):
            return ["\(article): " + Wording.terminal.join(handover.clauses(words))]
        case .stale(let save):
            return [
                "\(words.name(save.by)) saved a newer version of \(article) at "
                    + "\(words.time(save.at)), and it \(save.absence)",
                "wait until it arrives before you edit",
            ]
        case .arrived(let save):
            return [
                "the version of \(article) that \(words.name(save.by)) saved has arrived", reload,
            ]
        case .outdated(let save):
            let change =
                save.map { "\(words.saver(of: $0)) \(article) at \(words.time($0.at))" }
                ?? "\(article) has changed"
            return ["\(change), and your window may have the older text", reload]
        case .savedOverNewer(let save): return words.staleSave(over: save)
        case .replaced(_, let author):
            return [
                "\(words.name(author)) saved \(article) over your version, and that text may "
                    + "lack your changes", "compare the two",
            ]
        case .changed(let notice, let holder, let source, let isKept):
            let isOwn = holder.isThisEditor
            return [
                words.change(notice, source)
                    + (isOwn ? " while you hold it" : " while \(words.name(holder)) holds it"),
                isKept && notice.kind != .renamed ? "Byline has kept the text as it was" : nil,
            ]
        case .savedWithoutLock(let holder, let isHolderTold, let isKept):
            return words.saveWithoutLock(of: holder, isHolderTold: isHolderTold) + [
                isKept ? "Byline has kept yours" : nil
            ]
        case .savedUnderOldName(let new):
            return words.saveUnderOldName(movedTo: new == id ? nil : new)
        case .saveBlocked:
            return [
                "\(article) has changed since you lost it, so LibreOffice will not save over it",
                "use Save As for your text, then open the file again",
            ]
        case .conflict(let conflict): return [conflict.description(words), "merge or compare them"]
        case .yielding(let heir):
            return [
                "\(article) is being handed over" + (heir.map { " to \(words.name($0))" } ?? "")
            ]
        case .lost(let cause): return [cause]
        case .released: return ["you no longer hold \(article)"]
        }
    }
}

extension Wording {
    /// Returns "Grace saved" or "you merged". The editor's own save makes her window stale only if
    /// it was a merge.
    fileprivate func saver(of save: Revision) -> String {
        save.by.isThisEditor ? "you merged" : "\(name(save.by)) saved"
    }

    fileprivate func staleSave(over save: Revision?) -> [String?] {
        guard let save else {
            return [
                "\(article) had changed since you opened it, so your save may have replaced a "
                    + "colleague's text", "ask who has worked on it",
            ]
        }
        return [
            "you saved \(article) over the version that \(saver(of: save)) at \(time(save.at)), "
                + "and your text may lack those changes", "compare the two",
        ]
    }

    fileprivate func saveWithoutLock(of holder: Holder, isHolderTold: Bool) -> [String?] {
        if isHolderTold || holder.isSelf {
            return [
                "you saved \(article), but it is held by \(name(holder))", "merge your texts",
            ]
        }
        return [
            "you saved \(article) without its lock, and \(name(holder)) may still be editing it",
            "Byline compares your saves when you are both connected",
        ]
    }

    /// - Parameter new: nil if only the encoding of the name has changed.
    fileprivate func saveUnderOldName(movedTo new: String?) -> [String?] {
        guard let new else {
            return [
                "\(article) was renamed to another encoding of its accents, and then saved "
                    + "under its old name, which may not be synced",
                "use Save As to replace the other file of that name",
            ]
        }
        return [
            "\(article) was saved under its old name, so \(new) lacks that change",
            "move the file again, or save it under the new name",
        ]
    }

    fileprivate func change(_ notice: ChangeNotice, _ source: Alert.Source) -> String {
        let change = "\(article) \(notice.passive)"
        return switch source {
        case .thisMachine: change + " on this machine"
        case .anotherMachine: change + " from another machine"
        case .unknown: change
        case .outside(let program): change + " outside \(program)"
        case .colleague(let author): change + " by \(name(author))"
        case .copy(let owner): "the copy of \(article) on \(owner.device) \(notice.passive)"
        }
    }
}
