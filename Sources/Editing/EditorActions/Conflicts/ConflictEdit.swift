package import BylineClient
internal import DocumentIO
package import Documents
internal import FolderIdentity
internal import SystemAccess
internal import SystemPackage

/// Holds an article while the editor makes one text of two, and writes the result that she accepts.
package struct ConflictEdit {
    private(set) var conflict: LocalConflict
    let rival: ConflictText
    private let file: FolderFile
    private let versions: VersionStore
    private let session: String

    /// Claims the article, keeps both texts, and runs `body` until it releases the article.
    package static func holding<Value>(
        _ conflict: LocalConflict, rival: ConflictText, _ body: (ConflictEdit) async throws -> Value
    ) async throws -> Value {
        try await SessionKeeper(client: conflict.client).run { session, _, _ in
            do {
                return try await body(ConflictEdit(conflict, rival: rival, in: session))
            } catch let refusal as ReplacementRefusal {
                throw Problem(refusal, of: conflict.article)
            }
        }
    }

    private init(_ conflict: LocalConflict, rival: ConflictText, in session: String) async throws {
        let sides = try conflict.sides(with: rival)
        guard let file = try FolderFile.at(sides.file.path.string), file.metadata != nil else {
            throw Problem(.fileMissing, conflict.article)
        }
        self.conflict = conflict
        self.rival = rival
        self.file = file
        self.session = session
        versions = VersionStore(
            in: conflict.home.directory,
            limits: try FolderSettings.load(from: conflict.home).versions)
        try await claim()
        let writer = CommandDocument(
            file, home: conflict.home, client: conflict.client, session: session)
        try conflict.view.checkCopy(await writer.observe(.claimed))
        self.conflict.follow(
            try versions.keep(file.path, of: file.article, because: .opened).revision)
        try versions.keep(sides.other.path, of: file.article, because: .opened)
    }

    /// Tells the colleagues whether this window has work that a hand-over would waste.
    package func report(_ changes: ChangeState) async {
        let request = ChangesRequest(
            changes: changes, session: session, cannotSave: changes.isUnsaved)
        _ = try? await conflict.client.reportChanges(file.article, request)
    }

    /// Makes a text the article's, ends the rival, and returns a sentence about that.
    package func accept(_ text: [UInt8], in words: Wording) async throws -> String {
        let resolution = conflict.view.resolution(of: rival, into: text.revision, at: .now)
        let ended = conflict.view.textsEnded(byMerging: rival, resolution)
        do {
            await report(.unchanged)
            try await claim()
            // A colleague may have deleted a conflict file meanwhile.
            for path in ended.compactMap(conflict.path(of:)) where !path.isMissing {
                try versions.keep(path, of: file.article, because: .replaced)
            }
            try write(text, as: resolution.merge)
        } catch let refusal as ReplacementRefusal {
            throw Problem(refusal, of: file.article)
        }
        if let merge = resolution.merge, merge.result != merge.file {
            let request = SavedRequest(revision: merge.result, base: merge.file, session: session)
            _ = try? await conflict.client.saved(file.article, request)
        }
        try? versions.keep(
            text: text, of: file.article, because: .saved,
            readers: Readers(of: file.path, file.metadata))
        let remaining = try await conflict.end(rival, resolution, isShared: true, in: words)
        let done = words.t(
            "{article} is merged. Byline has kept both earlier versions.",
            ["article": file.article])
        let leftovers = ended.map { removeConflictFile(of: $0, words) }
        return words.join([done] + leftovers + [remaining])
    }

    private func write(_ text: [UInt8], as merge: Merge?) throws {
        try Replacement.write(
            text, to: file.path, notes: DocumentNotes(in: conflict.home.directory)
        ) {
            // If the write is refused, a record about a text that exists would falsify its
            // ancestry.
            if let merge, !conflict.kept.contains(merge.result) {
                try conflict.store.update(file.article) { $0.record(merge, by: .thisEditor) }
            }
            let found = try versions.keep(file.path, of: file.article, because: .replaced)
            try conflict.view.checkFile(is: found.revision)
        }
    }

    /// Returns why the text's conflict file stays.
    private func removeConflictFile(of text: ConflictText, _ words: Wording) -> String? {
        guard let path = conflict.entry.conflictFile(of: text), !path.isMissing else {
            return nil
        }
        let revision = VersionStore.content(of: path, isIdle: true)?.revision
        guard conflict.path(ofVersion: revision) != nil else {
            return words.t("{path} has changed, so it stays.", ["path": path.string])
        }
        do {
            try path.remove()
            return nil
        } catch {
            return words.untranslated(error.description)
        }
    }

    private func claim() async throws {
        let client = conflict.client
        try conflict.view.checkWindows(under: await client.lock(of: file.article))
        // A merge does not count as opening: the user may have taken the article over to edit it.
        let claim = LockRequest(session: session, untilOpened: true)
        var answer = try await client.perform(.claim, file.article, claim)
        if answer.outcome == .pending {
            let request = WaitRequest(
                seconds: ActionLimits.ackSeconds, session: session, acksOnly: true)
            for try await update in try await client.waiting(for: file.article, request)
            where !update.more {
                answer = update
                break
            }
        }
        guard answer.outcome == .held else {
            throw Problem(
                answer.outcome == .pending ? .pending : .notHeld, file.article,
                detail: answer.textTime?.localize(answer.text, now: .now) ?? answer.text,
                forEditor: answer.editorText)
        }
    }
}

extension Problem {
    fileprivate init(_ refusal: ReplacementRefusal, of article: String) {
        switch refusal {
        case .unsavedWindow: self.init(.unsavedWindow, article)
        case .fileChanged: self.init(.fileChanged, article)
        case .openOutside(let outside): self.init(.notHeld, article, text: outside.warning(in:))
        case .lacks(let save):
            self.init(.failed, article) { Alert.stale(save).text(about: article, $0) }
        }
    }
}
