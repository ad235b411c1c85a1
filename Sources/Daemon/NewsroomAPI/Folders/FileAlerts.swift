internal import BylineClient
internal import Newsroom
internal import Replication
internal import Synchronization

/// The latest alerts about the editor's files, and whether each still applies.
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
        let number: Int
        var overwrite: Overwrite?
        /// Whether it warns of a condition whose end the daemon will learn of.
        let outlastsReading: Bool
        var isEnded = false
        var isSeen = false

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

        /// Whether it is about a lock that has ended: a colleague's, or the editor's own, under
        /// which she was to wait for a text or to reload.
        func isOver(in state: NewsroomState) -> Bool {
            guard let then = event.lock else { return false }
            var current: Lock? { (try? ArticleID(then.article)).flatMap(Views(state: state).lock) }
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
            // The board knows an alert by its time. A text that names the writer is the better one.
            if new.writer != FileAlert.unknownWriter || overwrite.writer == new.writer {
                overwrite.writer = new.writer
                let first = contents.alerts[index].event.at
                contents.alerts[index].event = event
                contents.alerts[index].event.at = first
            }
            contents.alerts[index].overwrite = overwrite
            contents.version += 1
            return true
        }
    }

    /// - Parameter endsWhenRead: whether the alert ends once it is read.
    func add(_ event: Event, overwrite: Overwrite? = nil, endsWhenRead: Bool = false) {
        contents.withLock { contents in
            contents.endAlerts { Cause(of: $0.event)?.isEnded(by: event) == true }
            if event.name == .fileResolved {
                for (index, alert) in contents.alerts.enumerated()
                where alert.event.article == event.article {
                    contents.alerts[index].overwrite = nil
                }
            }
            guard event.isPersonal else { return }
            let outlastsReading =
                switch Cause(of: event) {
                case .conflict?, .lock?, .staleCopy?: !endsWhenRead
                default: false
                }
            let added = Alert(
                event: event, number: (contents.alerts.last?.number ?? 0) + 1, overwrite: overwrite,
                outlastsReading: outlastsReading)
            contents.alerts = (contents.alerts + [added]).suffix(NewsroomAPILimits.fileAlerts)
            contents.version += 1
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

    func markSeen(through number: Int) {
        contents.withLock { contents in
            for (index, alert) in contents.alerts.enumerated() where alert.number <= number {
                contents.alerts[index].isSeen = true
                if !alert.outlastsReading { contents.alerts[index].isEnded = true }
            }
            contents.version += 1
        }
    }

    /// Returns a list with these folders and the alerts.
    func list(with folders: [FolderReport], in state: NewsroomState) -> FolderList {
        let alerts = current(in: state).alerts
        var list = FolderList(folders: folders, alerts: alerts.map(\.event))
        list.openAlerts = alerts.filter { !$0.isEnded }.map(\.event)
        list.unseenAlerts = alerts.filter { !$0.isEnded && !$0.isSeen }.map(\.event)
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
