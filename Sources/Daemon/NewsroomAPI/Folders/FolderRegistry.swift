internal import BylineClient
internal import Glibc
internal import Newsroom
internal import Replication
internal import Synchronization

/// The folder watcher's reports. The daemon itself never opens an editor's files.
final class FolderRegistry: Sendable {
    private struct Alert {
        var event: Event
        let number: Int
        /// For an overwrite: who made it, and when she last repeated it.
        var overwrite: (writer: String, at: Moment)?
        var isEnded = false
        var isSeen = false

        /// Whether an overwrite only repeats this one. On a share, the same writer is sometimes
        /// named and sometimes not. It is news if the holder has saved in between.
        func isRepeated(by other: Event, of writer: String, at now: Moment) -> Bool {
            guard let overwrite, other.article == event.article else { return false }
            let writers: Set = [writer, overwrite.writer]
            let mayBeSame =
                writers.contains(FileAlert.unknownWriter)
                && !writers.contains(FileAlert.localWriter)
            let isSameText =
                other.lock?.since == event.lock?.since
                && other.lock?.lastRevision?.revision == event.lock?.lastRevision?.revision
            return (writers.count == 1 || mayBeSame) && isSameText
                && now - overwrite.at <= NewsroomAPILimits.repeatedOverwrite
        }

        /// Whether it warns of a condition whose end the daemon will learn of.
        var outlastsReading: Bool {
            switch Cause(of: event) {
            case .conflict?, .lock?, .staleCopy?: true
            default: false
            }
        }
    }

    private struct Contents {
        var session: SessionID?
        var folders: [FolderReport] = []
        var alerts: [Alert] = []
        var version = 0

        mutating func endAlerts(where hasEnded: (Cause) -> Bool) {
            for (index, alert) in alerts.enumerated()
            where !alert.isEnded && Cause(of: alert.event).map(hasEnded) == true {
                alerts[index].isEnded = true
                version += 1
            }
        }
    }

    private let home: HomeLocation
    private let contents = Mutex(Contents())
    private let declined: DeclinedFolders
    let reminders = Mutex(Reminders())

    init(home: HomeLocation) {
        self.home = home
        declined = DeclinedFolders(of: home)
    }

    func set(_ name: String, isDeclined: Bool) throws(APIError) {
        try declined.set(name, isDeclined: isDeclined)
        contents.withLock { $0.version += 1 }
    }

    func evidence(with warnings: [DaemonWarning], in state: NewsroomState) -> ProtectionEvidence {
        var evidence = ProtectionEvidence(
            isConnectedOrAlone: !state.peers.isCutOff, warnings: warnings,
            folders: folders(in: state) ?? [])
        // A guest's folders are those of her host.
        guard !state.roster.isSeat(state.member) else { return evidence }
        let announced = state.roster.orderedIDs.filter { $0 != state.member }.flatMap(
            state.locking.folders)
        evidence.expectedFolders = Set(announced.map(\.description)).subtracting(declined.names)
        return evidence
    }

    func replace(with folders: [FolderReport], from session: SessionID) {
        contents.withLock {
            ($0.session, $0.folders, $0.version) = (session, folders, $0.version + 1)
        }
    }

    /// Updates the alert of a writer's last overwrite, as for an autosave. Returns false if this
    /// overwrite needs an alert of its own.
    func update(with alert: Event, by writer: String, at now: Moment) -> Bool {
        contents.withLock { contents in
            let index = contents.alerts.lastIndex { $0.isRepeated(by: alert, of: writer, at: now) }
            guard let index, var overwrite = contents.alerts[index].overwrite else { return false }
            overwrite.at = now
            // The board knows an alert by its time. A text that names the writer is the better one.
            if writer != FileAlert.unknownWriter || overwrite.writer == writer {
                overwrite.writer = writer
                let first = contents.alerts[index].event.at
                contents.alerts[index].event = alert
                contents.alerts[index].event.at = first
            }
            contents.alerts[index].overwrite = overwrite
            contents.version += 1
            return true
        }
    }

    func add(_ alert: Event, overwrite: (writer: String, at: Moment)? = nil) {
        contents.withLock {
            $0.endAlerts { $0.isEnded(by: alert) }
            if alert.name == .fileResolved {
                for index in $0.alerts.indices where $0.alerts[index].event.article == alert.article
                {
                    $0.alerts[index].overwrite = nil
                }
            }
            guard alert.isPersonal else { return }
            let added = Alert(
                event: alert, number: ($0.alerts.last?.number ?? 0) + 1, overwrite: overwrite)
            $0.alerts = ($0.alerts + [added]).suffix(NewsroomAPILimits.fileAlerts)
            $0.version += 1
        }
    }

    func markAlertsSeen(through number: Int) {
        contents.withLock { contents in
            for (index, alert) in contents.alerts.enumerated() where alert.number <= number {
                contents.alerts[index].isSeen = true
                if !alert.outlastsReading { contents.alerts[index].isEnded = true }
            }
            contents.version += 1
        }
    }

    func list(in state: NewsroomState) -> FolderList {
        let alerts = current(in: state).alerts
        var list = FolderList(folders: folders(in: state) ?? [], alerts: alerts.map(\.event))
        list.openAlerts = alerts.filter { !$0.isEnded }.map(\.event)
        list.unseenAlerts = alerts.filter { !$0.isEnded && !$0.isSeen }.map(\.event)
        list.lastAlert = alerts.last?.number
        list.declined = declined.names.filter { name in !list.folders.contains { $0.name == name } }
        list.openedKinds = HelperRequest.openedKinds.sorted()
        return list
    }

    func openOutside(in state: NewsroomState) -> [FolderReport.OpenOutside] {
        folders(in: state)?.flatMap(\.openOutside) ?? []
    }

    func version(in state: NewsroomState) -> Int? {
        folders(in: state).map { _ in current(in: state).version }
    }

    /// Ends the alerts about locks that have ended.
    private func current(in state: NewsroomState) -> Contents {
        contents.withLock { contents in
            contents.endAlerts { cause in
                guard case .lock(let article, let claim) = cause else { return false }
                return (try? ArticleID(article)).flatMap(Views(state: state).lock)?.claim != claim
            }
            return contents
        }
    }

    func warnings(in state: NewsroomState) -> [DaemonWarning] {
        if let folders = folders(in: state) {
            return folders.flatMap(\.warnings).map { DaemonWarning(.folderProblem, $0) }
        }
        guard access(home.folderSettings, F_OK) == 0 else { return [] }
        return [
            DaemonWarning(
                .watcherStopped,
                "the folder watcher is not running, so opening a document does not claim it; "
                    + "start it with `\(home.watcherCommand)`")
        ]
    }

    /// Returns nil if no watcher is running.
    private func folders(in state: NewsroomState) -> [FolderReport]? {
        contents.withLock { contents in
            contents.session.flatMap { state.locking.sessionTable.sessions[$0] }.map { _ in
                contents.folders
            }
        }
    }
}
