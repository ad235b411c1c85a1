internal import BylineClient
internal import DocumentIO
internal import DocumentNames
internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import Glibc
internal import SystemAccess
internal import SystemPackage

extension WatchedFolder {
    /// The folder's report for `byline folder list` and the board.
    var report: FolderReport {
        var report = FolderReport(name: folder.name, path: folder.root.string, mode: entry.mode)
        guard let tree else { return report }
        report.fileCount = tree.fileCount
        report.state = tree.hasUnreadParts || isReadOnly || isOverSessionLimit ? .partial : .watched
        report.limitation = limitation?.sentence(about: folder.name)
        if let limitation {
            let words = context.newsroom.wording(about: folder.name)
            report.editorLimitation = limitation.sentence(about: folder.name, words)
        }
        if listed?.version != tree.recent.version {
            let isListed = makeListingFilter()
            let newest = tree.recent.newest.filter { isListed($0.path) }
            let files = newest.prefix(FolderLimits.listedFiles).map { recent -> FolderReport.File in
                let article = folder.article(of: recent.path)
                var file = FolderReport.File(
                    article: article, modified: Timestamp(since1970: recent.modified))
                file.fullName = folder.fullName(of: recent.path, withID: article)
                return file
            }
            listed = (tree.recent.version, files)
        }
        report.files = listed?.files ?? []
        let open = openConflicts
        report.conflicts = open.isEmpty ? nil : open
        return report
    }

    private var openConflicts: [FolderReport.Conflict] {
        context.conflicts.map(\.conflict).filter { folder.remainder(of: $0.article) != nil }
            .prefix(FolderLimits.conflictFiles).map { conflict in
                let authors = conflict.texts.compactMap(\.author)
                var entry = FolderReport.Conflict(
                    article: conflict.article, authors: authors.map(\.description),
                    text: conflict.text(now: .now).withoutControls)
                entry.own = authors.contains(.thisEditor)
                entry.others = authors.compactMap { $0.name(in: .terminal) }
                return entry
            }
    }

    /// The files on a share that have a marker of another user or machine, but no lock.
    var openOutside: [FolderReport.OpenOutside] {
        foreignMarkers.flatMap(openings)
            .filter { context.newsroom.lock(of: $0.article) == nil }
            .sorted { ($0.article, $0.program) < ($1.article, $1.program) }
    }

    /// The marker of another user or machine that may be editing a file on a share.
    func outsideMarker(of path: String) -> FolderReport.OpenOutside? {
        outsideMarkers(of: path).first
    }

    func outsideMarkers(of path: String) -> [FolderReport.OpenOutside] {
        foreignMarkers.filter { $0.documents.contains(path) && !$0.isOnlyViewed }.flatMap(openings)
            .filter { $0.article == folder.article(of: path) }
    }

    /// Returns the documents that a marker may show as open.
    ///
    /// If a guest holds one of them, the marker is assumed to be hers, and only the guests'
    /// documents are returned.
    private func openings(of seen: SeenMarker) -> [FolderReport.OpenOutside] {
        let all = seen.documents.compactMap { seen.openOutside($0, in: folder, user: context.user) }
        let guests = all.filter {
            context.newsroom.lock(of: $0.article).map { context.newsroom.isGuest($0.holder) }
                == true
        }
        return guests.isEmpty ? all : guests
    }

    /// Whether a marker is the Word owner file that LibreOffice can be set to write together with
    /// its own marker.
    private func isCompanion(_ seen: SeenMarker) -> Bool {
        seen.name.kind == .microsoftOffice
            && table.markers.values.contains {
                $0.name.kind == .libreOffice
                    && $0.documents.contains(where: seen.documents.contains)
                    && abs(($0.metadata.modified - seen.metadata.modified) / DocumentLimits.settle)
                        < 1
            }
    }

    private var foreignMarkers: [SeenMarker] {
        guard mode == .share else { return [] }
        let own = Set(probes.map(\.markerPath))
        // Ignore a marker that has only just appeared, because a colleague's claim takes a moment
        // to arrive.
        return table.markers.filter { !own.contains($0.key) }.values
            .filter {
                $0.seen.duration(to: context.now) > DocumentLimits.flicker && !isReaders($0)
                    && !isCompanion($0)
            }
    }

    /// Whether a LibreOffice marker belongs to a colleague who is only viewing the document.
    ///
    /// A window with Byline's extension has a marker even while it is unchanged, and gives it up
    /// when somebody claims the article.
    private func isReaders(_ seen: SeenMarker) -> Bool {
        guard seen.name.kind == .libreOffice, let path = seen.document else { return false }
        return !context.newsroom.snapshot.viewers(of: folder.article(of: path)).isEmpty
    }

    /// Whether the editor's programs cannot write markers in the folder.
    ///
    /// It is false on the always-on member, which has no editor.
    private var isReadOnly: Bool { !context.isUnattended && !folder.root.permits(.write) }

    /// Whether the daemon has no session left for one of the open files.
    private var isOverSessionLimit: Bool {
        files.values.contains { $0.runner.link?.isOverLimit == true }
    }

    /// The problems of an available folder, one sentence each.
    var warnings: [String] {
        guard let tree else { return [] }
        var all = tree.problems + planter.problems + markerProblems
        if isReadOnly {
            all.append(
                "\(folder.root) is read-only, so programs leave no lock files and nothing is "
                    + "claimed there; make it writable, or use `byline claim FILE`")
        }
        if isOverSessionLimit {
            all.append(
                "some open documents in \(folder.root) have no lock, because too many documents "
                    + "are open on this machine; close those that you do not need")
        }
        if let overflow = tree.lastOverflow, overflow.duration(to: .now) < .seconds(60) {
            all.append(
                "the kernel dropped events about \(folder.root), so it was read again; if that "
                    + "happens often, raise fs.inotify.max_queued_events with sysctl")
        }
        if mode == .copy, let problem = planter.verdict(on: "", maximumAge: .seconds(60)).problem {
            all.append(problem)
        }
        all += files.values.compactMap(\.runner.problem)
        all += files.values.flatMap(\.document.warnings).map(\.withoutControls)
        // List the conflicts last, so that many old ones cannot hide the other warnings.
        return Array((Set(all).sorted() + openConflicts.map(\.text)).prefix(FolderLimits.warnings))
    }

    private var markerProblems: [String] {
        table.markers.compactMap { path, seen in
            if seen.leavesFolder {
                let link = PathText.join(PathText.split(path).directory, seen.name.document)
                return FolderFile.leavesFolder(folder.absolute(link)).description
            }
            guard seen.marker == nil, seen.document != nil, !seen.isNew(at: context.now) else {
                return nil
            }
            return "the lock file \(folder.absolute(path)) is truncated or damaged, so it claims "
                + "nothing; delete it if nobody has that document open"
        }
    }
}
