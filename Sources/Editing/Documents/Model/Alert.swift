package import BylineClient

/// A message for the editor. Its wording distinguishes known facts from guesses.
package enum Alert: Hashable, Sendable {
    /// What is known of the author of a change.
    package enum Source: Hashable, Sendable {
        case thisMachine, anotherMachine, unknown
        /// The editor has the file open in the named program, but another program changed it.
        case outside(String)
        /// The colleague's watcher has confirmed that the colleague made the change.
        case colleague(Holder)
        /// The change was seen in a colleague's copy. Unlike with `colleague`, she may not have
        /// made it herself: it may come from a sync tool or a script.
        case copy(Holder)
    }

    case held(Lock)
    case openOutside(FolderReport.OpenOutside)
    /// A program without Byline may have opened the article that the editor holds.
    case openedElsewhere(FolderReport.OpenOutside)
    case unprotected(cause: String)
    case note(HandoverReport)
    case stale(Revision)
    case arrived(Revision)
    /// The file is newer than the text that the program may have loaded. The value is the save that
    /// changed the file, or nil if that is unknown.
    case outdated(Revision?)
    /// The editor has saved over a newer text that the program may not have loaded.
    case savedOverNewer(Revision?)
    /// A colleague has overwritten this editor's save with a text that was based on an older one.
    case replaced(revision: String, by: Holder)
    case changed(ChangeMessage, holder: Holder, Source, isKept: Bool)
    case savedWithoutLock(holder: Holder, isHolderTold: Bool, isKept: Bool)
    /// The file was moved to another article, and then saved under its old name.
    case savedUnderOldName(movedTo: String)
    /// The editor has manually claimed a file whose text no program on this machine has read.
    ///
    /// The value is the save that produced the text, if that save is recorded.
    case unread(Revision?)
    /// This editor has saved over a colleague's text in a program without a marker, and her save
    /// lacks the colleague's changes. `kept` is the revision of that text, if this machine has it.
    case savedOverChanges(arrived: Timestamp, kept: String?)
    /// A colleague's program without a marker has saved over this editor's version.
    case overwritten(revision: String, keptAt: Timestamp, by: Holder)
    case saveBlocked
    case conflict(Conflict)
    // A buffer's unsaved text is kept as a version just before each of the next three alerts.
    case yielding(to: Holder?)
    case lost(cause: String)
    case released

    /// The name of the event that the watcher publishes for this alert.
    package var event: EventName {
        switch self {
        case .held, .openOutside, .unprotected, .yielding, .lost, .released: .fileHeld
        case .note: .fileNote
        case .stale, .outdated, .unread, .saveBlocked: .fileStale
        case .arrived: .fileArrived
        case .changed, .savedWithoutLock, .savedUnderOldName, .conflict, .savedOverNewer, .replaced,
            .openedElsewhere, .savedOverChanges, .overwritten:
            .fileChanged
        }
    }

    /// Whether the alert's cause ends only when the editor reloads the file, which Byline cannot
    /// detect in most programs.
    var asksToReload: Bool {
        switch self {
        case .outdated, .unread, .saveBlocked: true
        default: false
        }
    }

    /// Whether the overwritten text is among this machine's versions, and no conflict lists it.
    var pointsToVersion: Bool {
        switch self {
        case .overwritten, .savedOverChanges(_, .some): true
        default: false
        }
    }

    /// The reason of the last kept text, if the alert says that Byline has it.
    package var reasonOfKeptText: VersionReason? {
        switch self {
        case .changed(_, _, _, isKept: true): .replaced
        case .savedWithoutLock(_, _, isKept: true): .saved
        default: nil
        }
    }

    /// The alert for a text that could not be kept after all, as on a full disk.
    package var withoutKeptText: Alert {
        switch self {
        case .changed(let message, let holder, let source, _):
            .changed(message, holder: holder, source, isKept: false)
        case .savedWithoutLock(let holder, let isHolderTold, _):
            .savedWithoutLock(holder: holder, isHolderTold: isHolderTold, isKept: false)
        case .savedOverChanges(let arrived, _): .savedOverChanges(arrived: arrived, kept: nil)
        default: self
        }
    }

    /// Whether a text was overwritten, displaced or deleted.
    var reportsLostText: Bool {
        switch self {
        case .changed(let message, _, _, _): message.kind != .renamed
        case .savedWithoutLock, .conflict, .savedOverNewer, .replaced, .savedOverChanges,
            .overwritten:
            true
        default: false
        }
    }

    /// Whether this is a `fileChanged` alert that a restarted watcher raises again, because it
    /// finds the same cause.
    package var recurs: Bool {
        switch self {
        case .conflict, .openedElsewhere: true
        default: false
        }
    }

    /// The ``FileAlert/writer`` of an alert about a write that ignored a lock; nil for other
    /// alerts.
    ///
    /// The daemon uses it to combine the alerts that one writer's autosaves would repeat.
    package var writer: String? {
        switch self {
        case .savedWithoutLock: FileAlert.localWriter
        case .changed(let message, _, let source, _) where message.kind == .written:
            switch source {
            case .colleague(let author), .copy(let author): author.member
            case .thisMachine: FileAlert.localWriter
            case .anotherMachine, .unknown, .outside: FileAlert.unknownWriter
            }
        default: nil
        }
    }
}
