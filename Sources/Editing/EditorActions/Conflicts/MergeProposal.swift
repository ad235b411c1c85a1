package import BylineClient
internal import DocumentIO
internal import DocumentNames
package import Documents
internal import FolderIdentity
internal import FoundationEssentials
internal import SystemAccess
internal import SystemPackage

/// The three-way merge of a file with one text of its conflict. Making it changes nothing.
package struct MergeProposal {
    /// What `byline merge --json` prints.
    package struct Report: Encodable, Sendable {
        struct Author: Encodable {
            let author, editor: String?
            let own: Bool
            let at: Timestamp?
        }

        let article: String
        /// The revisions of the file, of the other text, and of the text that both were made from.
        let revision, text, base: String?
        /// Those of the file's text and of the other one.
        let authors: [Author]
        package var mergeable = false
        var merged = false
        package var reason: String?
        /// The changes or the overlaps in a few words.
        var summary: String?
        var changes = JSONValue.array([])
        var overlaps: [String] = []
        /// The merged text in reading order, with each author's changes.
        var result: JSONValue?
        /// The colleague or agent who holds the article.
        package var holder: Holder?
    }

    private struct Answer: Decodable {
        let mergeable: Bool
        let changes: JSONValue
        let result: JSONValue?
        let overlaps: [String]
        let reason, preview, summary: String?
    }

    package fileprivate(set) var report: Report
    /// The merged text around each change, or the passages that overlap, for a terminal.
    package private(set) var preview = ""
    /// What has happened, once the merge is accepted.
    package fileprivate(set) var outcome: String?
    /// The merged file.
    private(set) var text: [UInt8]?

    /// - Parameter file: a copy of the file's text.
    init(
        of rival: ConflictText, in conflict: LocalConflict, file: FilePath? = nil,
        hasColours: Bool = false
    ) async throws {
        var sides = try conflict.sides(with: rival)
        sides.file.path = file ?? sides.file.path
        let view = conflict.view
        let members = (try? await conflict.client.presence()) ?? []
        let authors = [view.current, rival].map { text in
            Report.Author(
                author: text.author?.description, editor: text.member(among: members)?.editor,
                own: text.isOwn,
                at: text.at)
        }
        report = Report(
            article: view.article, revision: view.current.revision, text: rival.key,
            base: view.base(of: rival), authors: authors)
        guard file != nil || Mount(of: sides.file.path).isSafeToRead else {
            report.reason = Wording.editor.t(
                "on this network share, the file can be read only while you hold it")
            return
        }
        do {
            let base = try view.mergeBase(of: rival, kept: conflict.kept)
            guard
                let path = base == view.current.revision
                    ? sides.file.path : conflict.path(ofVersion: base)
            else { throw MissingBase.notKept }
            try await merge(
                [
                    TextFile(path: path, label: Wording.editor.t("the earlier version")),
                    sides.file,
                    sides.other,
                ],
                hasColours: hasColours)
        } catch MissingBase.unknown {
            report.reason = Wording.editor.t("the version that both were made from is not known")
        } catch is MissingBase {
            report.reason = Wording.editor.t(
                "the version that both were made from is not kept on this machine")
        }
    }

    private mutating func merge(_ texts: [TextFile], hasColours: Bool) async throws {
        let directory = FilePath(URL.temporaryDirectory.path).appending("byline-\(UUID())")
        try directory.makeDirectory()
        defer { try? directory.removeTree() }
        let result = directory.appending("result")
        let output = try await ComparisonProgram.merge.run(
            ["--output", result.string] + (hasColours ? ["--color"] : []), texts)
        let answer = try APICoding.decode(Answer.self, from: output)
        report.mergeable = answer.mergeable
        report.reason = answer.reason
        report.changes = answer.changes
        report.overlaps = answer.overlaps
        report.summary = answer.summary
        report.result = answer.result
        preview = answer.preview ?? ""
        if preview.last ?? "\n" != "\n" { preview += "\n" }
        if answer.mergeable { text = try result.read() }
    }
}

extension LocalConflict {
    /// Reports what a merge would do, without a claim.
    package func proposeMerge(of rival: ConflictText) async throws -> MergeProposal.Report {
        var report = try await MergeProposal(of: rival, in: self).report
        if let lock = try await client.lock(of: article), !lock.isEditorsOwn {
            report.holder = lock.holder
        }
        return report
    }

    /// Merges a rival into the file, if that is possible.
    ///
    /// - Parameters:
    ///   - revision: the revision that the file had when the editor read the result.
    ///   - review: shows the proposal, and throws to reject it.
    package func merge(
        _ rival: ConflictText, ifStill revision: String?, hasColours: Bool = false,
        review: (MergeProposal) throws -> Void = { _ in }
    ) async throws -> MergeProposal {
        try await ConflictEdit.holding(self, rival: rival) { edit in
            let held = edit.conflict
            if let revision { try held.view.checkFile(is: revision) }
            var proposal = try await MergeProposal(
                of: rival, in: held, file: held.path(ofVersion: held.view.current.revision),
                hasColours: hasColours)
            try review(proposal)
            guard let text = proposal.text else { return proposal }
            proposal.outcome = try await edit.accept(text, in: .terminal)
            proposal.report.merged = true
            return proposal
        }
    }
}
