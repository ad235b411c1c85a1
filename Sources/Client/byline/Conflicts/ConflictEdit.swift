internal import BylineClient
internal import DocumentIO
internal import Documents
internal import Glibc

/// Holds an article while the editor makes one text of two, and writes the result that she accepts.
struct ConflictEdit {
    private(set) var dispute: Dispute
    let rival: ConflictText
    private let replacement: Replacement
    private let versions: VersionStore
    private let session: String
    private let client: DaemonClient

    /// A private copy of the text that the file had at the claim.
    var original: VersionStore.Version { replacement.original }

    /// Claims the article, and keeps both texts.
    init(
        _ dispute: Dispute, rival: ConflictText, in session: String, home: HomeLocation,
        client: DaemonClient
    ) async throws {
        let sides = try dispute.sides(with: rival)
        guard let file = try FolderFile.at(sides.file.path), file.stamp != nil else {
            throw Failure(
                .other, "\(sides.file.path) has gone; `byline restore` can write its versions")
        }
        (self.dispute, self.rival) = (dispute, rival)
        (self.session, self.client) = (session, client)
        versions = VersionStore(
            in: home.state, limits: try FolderSettings.load(from: home).versions)
        try await Self.claim(dispute.article, in: session, through: client)
        let writer = WrittenFile(file, home: home, client: client, session: session)
        switch try await writer.observe(.claimed) {
        case .openOutside(let outside): throw Failure(.notHeld, outside.warning)
        case .lacks(let save)
        where !dispute.entry.conflict.texts.contains(where: { $0.revision == save.revision }):
            throw Failure(.other, Alert.stale(save).text(about: dispute.article, now: .now))
        default: break
        }
        replacement = try Replacement(of: file, keepingIn: versions)
        try versions.keep(sides.other.path, of: dispute.article, because: .opened)
        self.dispute.follow(replacement.original.revision)
    }

    /// Tells the colleagues whether her window has work that a hand-over would waste.
    func report(_ changes: ChangeState) async {
        let request = LockRequest {
            ($0.session, $0.changes, $0.cannotSave) = (session, changes, changes.isUnsaved)
        }
        _ = try? await client.reportChanges(dispute.article, request)
    }

    /// Makes a text the article's, ends the rival, and returns a sentence about that.
    func accept(_ path: String) async throws -> String {
        let article = dispute.article
        let text = try Files.read(path, limit: .max)
        await report(.unchanged)
        try await Self.claim(article, in: session, through: client)
        // A colleague may have deleted the conflict file meanwhile.
        if let other = dispute.place(of: rival).path, !Files.isMissing(other) {
            try versions.keep(other, of: article, because: .replaced)
        }
        try replacement.write(text)
        let request = LockRequest {
            ($0.session, $0.revision, $0.base) = (session, text.revision, original.revision)
        }
        if text.revision != original.revision { _ = try? await client.saved(article, request) }
        try? versions.keep(text: text, of: article, because: .saved)
        let remaining = try await dispute.resolve(rival, into: text.revision)
        return
            (["\(article) has the merged text, and both earlier texts are kept as versions"]
            + [removeConflictFile(), remaining].compactMap(\.self)).joined(separator: "; ")
    }

    /// Returns why the rival's conflict file stays.
    private func removeConflictFile() -> String? {
        guard let path = dispute.entry.conflictFile(of: rival), !Files.isMissing(path) else {
            return nil
        }
        let revision = VersionStore.content(of: path, isIdle: true)?.revision
        guard dispute.version(revision) != nil else { return "\(path) has changed, so it stays" }
        return unlink(path) == 0 ? nil : FolderError(cannot: "remove \(path)").description
    }

    private static func claim(_ article: String, in session: String, through client: DaemonClient)
        async throws
    {
        if let lock = try await client.lock(of: article), lock.isEditorsOwn,
            lock.changes?.state.isUnsaved == true
        {
            throw Failure(
                .other, "you are editing \(article) in another window; save and close it first")
        }
        var request = LockRequest { $0.session = session }
        var answer = try await client.perform(.claim, article, request)
        if answer.outcome == .pending {
            request.acksOnly = true
            answer = try await ArticleWait(article: article, request: request, client: client)
                .run(within: DurationArgument.acks.duration)
        }
        guard answer.outcome == .held else {
            throw Failure(answer.outcome == .pending ? .pending : .notHeld, answer.localText)
        }
    }
}
