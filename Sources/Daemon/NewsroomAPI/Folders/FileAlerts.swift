internal import BylineClient
internal import Newsroom
internal import Replication
internal import Synchronization

/// The latest alerts about the editor's files, and whether each still applies.
///
/// An unread alert that a text may be lost outlasts later alerts, and ``AlertFile`` stores it.
final class FileAlerts: Sendable {
    /// Who has overwritten a file, and when she last did.
    struct Overwrite {
        var writer: String
        var at: Moment
        /// The ``FileAlert/holdersWrite``.
        let holdersWrite: Timestamp?
    }

    private struct Alert {
        var event: Event
        var overwrite: Overwrite?
        /// Whether it warns of a condition whose end the daemon will learn of.
        let outlastsReading: Bool
        /// The ``FileAlert/recurs``.
        let recurs: Bool
        var isEnded = false
        var isSeen = false

        init(_ event: Event, endsWhenRead: Bool = false, recurs: Bool = false) {
            self.event = event
            self.recurs = recurs
            outlastsReading =
                switch Cause(of: event) {
                case .conflict?, .lock?, .staleCopy?: !endsWhenRead
                default: false
                }
        }

        var number: Int { event.alert ?? 0 }
        var isUnread: Bool { !isEnded && !isSeen }
        /// Whether it says that a text may be lost, and the editor would not learn that again.
        var isUnreadLoss: Bool { isUnread && event.name == .fileChanged && !recurs }

        /// Whether an overwrite only repeats this one. On a share, the same writer is sometimes
        /// named and sometimes not. It is news once the editor has read this alert, or the holder
        /// has written the file, even with the text that she had saved before.
        func isRepeated(by other: Event, _ new: Overwrite) -> Bool {
            guard let overwrite, !isSeen, other.article == event.article else { return false }
            let writers: Set = [new.writer, overwrite.writer]
            let mayBeSame =
                writers.contains(FileAlert.unknownWriter)
                && !writers.contains(FileAlert.localWriter)
            let isSameWriter = writers.count == 1 || mayBeSame
            let isSameText =
                other.lock?.since == event.lock?.since
                && other.lock?.lastRevision?.revision == event.lock?.lastRevision?.revision
                && new.holdersWrite == overwrite.holdersWrite
            return isSameWriter && isSameText
                && new.at - overwrite.at <= NewsroomAPILimits.repeatedOverwrite
        }

        /// Whether a later alert describes the same state of the file. Each change and each note is
        /// news of its own.
        func isReplaced(by later: Event) -> Bool {
            guard later.name == event.name, later.article == event.article else { return false }
            return ![.fileChanged, .fileNote].contains(event.name)
        }

        /// Whether it is about a lock that has ended: a colleague's, or the editor's own, under
        /// which she was to wait for a text or to reload.
        func isOver(in state: NewsroomState) -> Bool {
            guard let then = event.lock else { return false }
            var current: Lock? { (try? ArticleID(then.article)).flatMap(Views(state: state).lock) }
            // An alert that follows its holder also outlasts a renewal of her claim.
            if event.offers != nil { return current?.holder.member != then.holder.member }
            if case .lock = Cause(of: event) { return current?.claim != then.claim }
            guard then.holder.isSelf, [.fileStale, .fileArrived].contains(event.name) else {
                return false
            }
            guard let current else { return true }
            return !current.holder.isSelf || current.since != then.since
        }
    }

    private struct Contents {
        var alerts: [Alert] = []
        var version = 0
        var lastNumber = 0

        /// Drops the alerts beyond the limits. Unread losses have a limit of their own.
        mutating func trim() {
            let losses = alerts.filter(\.isUnreadLoss)
            let others = alerts.filter { !$0.isUnreadLoss }
            let firstToGo =
                others.filter(\.isEnded) + others.filter { $0.isSeen && !$0.isEnded }
                + others.filter(\.isUnread)
            let kept =
                losses.suffix(NewsroomAPILimits.unreadLosses)
                + firstToGo.suffix(NewsroomAPILimits.fileAlerts)
            alerts = kept.sorted { $0.number < $1.number }
        }

        mutating func endAlerts(where hasEnded: (Alert) -> Bool) {
            for (index, alert) in alerts.enumerated() where !alert.isEnded && hasEnded(alert) {
                alerts[index].isEnded = true
                version += 1
            }
        }
    }

    private let contents = Mutex(Contents())

    /// Updates the alert of a writer's last overwrite, as for an autosave. Returns false if this
    /// overwrite needs an alert of its own.
    func update(with event: Event, _ new: Overwrite) -> Bool {
        contents.withLock { contents in
            let index = contents.alerts.lastIndex { $0.isRepeated(by: event, new) }
            guard let index, var overwrite = contents.alerts[index].overwrite else { return false }
            overwrite.at = new.at
            // A text that names the writer is the better one.
            if new.writer != FileAlert.unknownWriter || overwrite.writer == new.writer {
                overwrite.writer = new.writer
                let first = exchange(&contents.alerts[index].event, with: event)
                contents.alerts[index].event.at = first.at
                contents.alerts[index].event.alert = first.alert
            }
            contents.alerts[index].overwrite = overwrite
            contents.version += 1
            return true
        }
    }

    /// - Parameter request: the watcher's request, if it has raised the alert.
    func add(_ event: Event, overwrite: Overwrite? = nil, from request: FileAlert? = nil) {
        contents.withLock { contents in
            contents.endAlerts { Cause(of: $0.event)?.isEnded(by: event) == true }
            if event.name == .fileResolved {
                for (index, alert) in contents.alerts.enumerated()
                where alert.event.article == event.article {
                    contents.alerts[index].overwrite = nil
                }
            }
            guard event.isPersonal else { return }
            var added = Alert(
                event, endsWhenRead: request?.endsWhenRead ?? false,
                recurs: request?.recurs ?? false)
            added.overwrite = overwrite
            // The time keeps the numbers rising across restarts, without a write for each alert.
            contents.lastNumber = max(contents.lastNumber + 1, Int(event.at?.milliseconds ?? 0))
            added.event.alert = contents.lastNumber
            contents.endAlerts { $0.isReplaced(by: event) }
            // The new alert's notification takes the place of theirs.
            for (index, alert) in contents.alerts.enumerated() where alert.isReplaced(by: event) {
                contents.alerts[index].event.offers = nil
            }
            contents.alerts.removeAll { $0.recurs && $0.event.text == event.text }
            contents.alerts.append(added)
            contents.trim()
            contents.version += 1
        }
    }

    /// Rewrites the alerts about colleagues' locks whose state has changed, and returns them. An
    /// alert whose lock keeps nobody out any more ends, and is returned without ``Event/offers``.
    func followHolders(in state: NewsroomState) -> [Event] {
        contents.withLock { contents in
            var changed: [Event] = []
            for (index, alert) in contents.alerts.enumerated() where alert.event.offers != nil {
                let old = alert.event
                let article = old.article.flatMap { try? ArticleID($0) }
                let isOver = alert.isEnded || alert.isOver(in: state)
                if !isOver, var new = article.flatMap(Views(state: state).holderAlert) {
                    guard new.offers != old.offers || new.text != old.text else { continue }
                    new.session = old.session
                    new.at = old.at
                    new.alert = old.alert
                    contents.alerts[index].event = new
                } else {
                    contents.alerts[index].event.offers = nil
                    contents.alerts[index].isEnded = true
                }
                changed.append(contents.alerts[index].event)
                contents.version += 1
            }
            return changed
        }
    }

    /// Keeps the note that came with an article which she was given, until she has read it. After a
    /// release, the program that claims the file reports the note.
    func keepNote(of gift: Event, in state: NewsroomState) {
        guard gift.name == .given, let lock = gift.lock, lock.holder.isSelf,
            lock.holder.agent == nil,
            lock.handover?.note != nil
        else { return }
        let note = Event(.fileNote, gift.text, of: lock.article) {
            $0.lock = lock
            $0.at = Views(state: state).timestamp(state.now.wall)
            $0.editorText = gift.editorText
        }
        add(note)
    }

    /// The alerts that must outlast this run.
    var stored: AlertFile.Contents {
        contents.withLock {
            AlertFile.Contents(
                alerts: $0.alerts.filter(\.isUnreadLoss).map(\.event), lastNumber: $0.lastNumber)
        }
    }

    func restore(_ stored: AlertFile.Contents) {
        contents.withLock { contents in
            contents.alerts += stored.alerts.map { Alert($0) }
            contents.trim()
            contents.lastNumber = max(contents.lastNumber, stored.lastNumber)
        }
    }

    /// Ends the unread losses that arose before a time, because their versions have expired.
    func endLosses(before time: Timestamp) {
        contents.withLock { $0.endAlerts { $0.isUnreadLoss && $0.event.at ?? time < time } }
    }

    func markSeen(where isSeen: (_ number: Int) -> Bool) {
        contents.withLock { contents in
            for (index, alert) in contents.alerts.enumerated() where isSeen(alert.number) {
                contents.alerts[index].isSeen = true
                if !alert.outlastsReading { contents.alerts[index].isEnded = true }
            }
            contents.version += 1
        }
    }

    /// Returns a list with these folders and the alerts.
    func list(with folders: [FolderReport], in state: NewsroomState) -> FolderList {
        let alerts = current(in: state).alerts
        let latest = alerts.suffix(NewsroomAPILimits.fileAlerts)
        var list = FolderList(folders: folders, alerts: latest.map(\.event))
        list.openAlerts = alerts.filter { !$0.isEnded }.map(\.event)
        list.unseenAlerts = alerts.filter(\.isUnread).map(\.event)
        list.lastAlert = alerts.last?.number
        return list
    }

    /// A number that rises with each change.
    func version(in state: NewsroomState) -> Int { current(in: state).version }

    private func current(in state: NewsroomState) -> Contents {
        contents.withLock { contents in
            contents.endAlerts { $0.isOver(in: state) }
            return contents
        }
    }
}
