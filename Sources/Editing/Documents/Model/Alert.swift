package import BylineClient

/// A message for the editor. It states only known facts as facts.
package enum Alert: Hashable, Sendable {
    /// What is known of the author of a change.
    package enum Source: Hashable, Sendable {
        case thisMachine, anotherMachine, unknown
        /// Not the program in which the editor has the file open.
        case outside(String)
        /// A colleague's own machine knows that the colleague made it.
        case colleague(Holder)
        /// A colleague's file has changed, by whatever program.
        case copy(Holder)
    }

    case held(Lock)
    case openOutside(FolderReport.OpenOutside)
    case unprotected(cause: String)
    case note(HandoverReport)
    case stale(Revision)
    case arrived(Revision)
    /// The file has a text that the program may not have loaded. Nil if its save is unknown.
    case outdated(Revision?)
    /// The editor has saved over such a text.
    case savedOverNewer(Revision?)
    /// A colleague has saved over this editor's revision, from an older text.
    case replaced(revision: String, by: Holder)
    case changed(ChangeNotice, holder: Holder, Source, isKept: Bool)
    case savedWithoutLock(holder: Holder, isHolderTold: Bool, isKept: Bool)
    /// The file was moved to another article, and then saved under its old name.
    case savedUnderOldName(movedTo: String)
    case saveBlocked
    case conflict(Conflict)
    // A buffer's unsaved text is kept right before these.
    case yielding(to: Holder?)
    case lost(cause: String)
    case released

    /// The event under which the watcher shows it.
    package var event: EventName {
        switch self {
        case .held, .openOutside, .unprotected, .yielding, .lost, .released: .fileHeld
        case .note: .fileNote
        case .stale, .outdated, .saveBlocked: .fileStale
        case .arrived: .fileArrived
        case .changed, .savedWithoutLock, .savedUnderOldName, .conflict, .savedOverNewer, .replaced:
            .fileChanged
        }
    }

    /// The message, without initial capital or final period.
    package func text(about article: String, now: Timestamp) -> String {
        switch self {
        case .held(let lock):
            let away = lock.away.map { " (away: \"\($0.note)\")" } ?? ""
            return
                "\(lock.holder)\(away) has held \(article) since \(lock.since.minute(now: now)); "
                + "do not save it, but ask for it or wait in line"
        case .openOutside(let outside): return outside.warning
        case .unprotected(let cause): return "\(article) is open, but you do not hold it: \(cause)"
        case .note(let handover): return "\(article): \(handover.text)"
        case .stale(let save):
            return "\(save.by) saved a newer version of \(article) at \(save.at.minute(now: now)), "
                + "and it has not reached this machine; wait until it arrives before you edit"
        case .arrived(let save):
            return "the version of \(article) that \(save.by) saved has arrived; reload the file "
                + "before you edit it"
        case .outdated(let save):
            let change =
                save.map { "\($0.by) \($0.verb) \(article) at \($0.at.minute(now: now))" }
                ?? "\(article) has changed"
            return
                "\(change), and your window may have the older text; reload the file "
                + "before you edit it"
        case .savedOverNewer(let save?):
            return "you saved \(article) over the version that \(save.by) \(save.verb) at "
                + "\(save.at.minute(now: now)), and your text may lack those changes; "
                + "compare the two"
        case .savedOverNewer(nil):
            return "\(article) had changed since you opened it, so your save may have replaced a "
                + "colleague's text; ask who has worked on it"
        case .replaced(_, let author):
            return "\(author) saved \(article) over your version, and that text may lack your "
                + "changes; compare the two"
        case .changed(let notice, let holder, let source, let isKept):
            let hasRemedy = isKept && notice.kind != .renamed
            return source.describing(notice)
                + (holder.isSelf && holder.agent == nil
                    ? " while you hold it" : " while \(holder) holds it")
                + (hasRemedy ? "; Byline has kept the text as it was" : "")
        case .savedWithoutLock(let holder, let isHolderTold, let isKept):
            let fact =
                isHolderTold || holder.isSelf
                ? "although it is held by \(holder); merge your texts"
                : "without its lock, and \(holder) may still be editing it; Byline compares your "
                    + "saves when you are both connected"
            return "you saved \(article) \(fact)" + (isKept ? "; Byline has kept yours" : "")
        case .savedUnderOldName(article):
            return
                "\(article) was renamed to another encoding of its accents, and then "
                + "saved under its "
                + "old name, which may not be synced; use Save As to replace the other "
                + "file of that name"
        case .savedUnderOldName(let new):
            return "\(article) was saved under its old name, so \(new) lacks that change; move the "
                + "file again, or save it under the new name"
        case .saveBlocked:
            return
                "\(article) has changed since you lost it, so LibreOffice will not save over it; "
                + "use Save As for your text, then open the file again"
        case .conflict(let conflict): return conflict.text(about: article, now: now)
        case .yielding(let heir):
            return "\(article) is being handed over" + (heir.map { " to \($0)" } ?? "")
        case .lost(let cause): return cause
        case .released: return "you no longer hold \(article)"
        }
    }
}

extension Revision {
    /// A window is stale after its own editor's save only if that was a merge.
    fileprivate var verb: String { by.isSelf && by.agent == nil ? "merged" : "saved" }
}

extension Alert.Source {
    fileprivate func describing(_ notice: ChangeNotice) -> String {
        let change = "\(notice.article) \(notice.passive)"
        return switch self {
        case .thisMachine: change + " on this machine"
        case .anotherMachine: change + " from another machine"
        case .unknown: change
        case .outside(let program): change + " outside \(program)"
        case .colleague(let author): change + " by \(author)"
        case .copy(let owner): "the copy of \(notice.article) on \(owner.device) \(notice.passive)"
        }
    }
}
