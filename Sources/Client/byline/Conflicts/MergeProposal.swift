internal import BylineClient
internal import DocumentIO
internal import Documents
internal import FoundationEssentials

/// The three-way merge of a file with one text of its conflict. Making it changes nothing.
struct MergeProposal {
    /// What `byline merge --json` prints.
    struct Report: Encodable {
        let article: String
        /// The revisions of the file, of the other text, and of the text that both were made from.
        let revision, text, base: String?
        var mergeable = false
        var merged = false
        var reason: String?
        /// The changes or the overlaps in a few words.
        var summary: String?
        var changes = JSONValue.array([])
        var overlaps: [String] = []
        /// The colleague or agent who holds the article.
        var holder: Holder?
    }

    private struct Answer: Decodable {
        let mergeable: Bool
        let changes: JSONValue
        let overlaps: [String]
        let reason, preview, summary: String?
    }

    private(set) var report: Report
    /// Each author's changes, or the passages that overlap, for a terminal.
    private(set) var preview = ""
    private let python: PythonRun

    /// The file that has the merged text, for as long as this proposal exists.
    var result: String { python.path("result") }

    /// - Parameter file: a copy of the file's text.
    init(of rival: ConflictText, in dispute: Dispute, file: String? = nil, hasColours: Bool = false)
        async throws
    {
        var sides = try dispute.sides(with: rival)
        sides.file.path = file ?? sides.file.path
        let (revision, base) = (dispute.rivalry.current.revision, dispute.rivalry.base(of: rival))
        report = Report(article: dispute.article, revision: revision, text: rival.key, base: base)
        python = try PythonRun()
        guard file != nil || Mount(of: sides.file.path).isSafeToRead else {
            report.reason = "on this share, the file can be read only while you hold it"
            return
        }
        guard let base, let kept = base == revision ? sides.file.path : dispute.version(base) else {
            report.reason =
                "the text that both were made from is "
                + (base == nil ? "not known" : "not kept on this machine")
            return
        }
        let texts = [TextFile(path: kept, label: "the earlier text"), sides.file, sides.other]
        let options = ["--output", result] + (hasColours ? ["--color"] : [])
        let output = try await python.output(of: "merge", options, texts)
        guard let answer = try? APICoding.decode(Answer.self, from: Data(output)) else {
            throw Failure(.other, "the merge has failed; use `byline compare`")
        }
        (report.mergeable, report.reason) = (answer.mergeable, answer.reason)
        (report.changes, report.overlaps) = (answer.changes, answer.overlaps)
        (report.summary, preview) = (answer.summary, answer.preview ?? "")
        if preview.last ?? "\n" != "\n" { preview += "\n" }
    }
}
