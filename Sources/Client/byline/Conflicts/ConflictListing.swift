internal import BylineClient
internal import DocumentIO
internal import Documents

/// An open conflict as `byline conflicts` prints it.
struct ConflictListing: Encodable {
    struct Text: Encodable {
        let place: Dispute.Place
        let path: String?
        let revision: String?
        let author: String?
        let at: Timestamp?
        /// Its place among the texts that must be resolved, from 1.
        let number: Int?
        /// The revision that both it and the file's text were made from.
        let base: String?
    }

    let article: String
    let text: String
    let texts: [Text]

    init(_ dispute: Dispute) {
        let (conflict, rivalry) = (dispute.entry.conflict, dispute.rivalry)
        (article, text) = (conflict.article, conflict.text(now: .now))
        texts = conflict.texts.map { text in
            let (place, path) = dispute.place(of: text)
            return Text(
                place: place, path: path, revision: text.revision, author: text.author, at: text.at,
                number: rivalry.rivals.firstIndex(of: text).map { $0 + 1 },
                base: rivalry.base(of: text))
        }
    }

    static func lines(of dispute: Dispute) -> [String] {
        let rivals = dispute.rivalry.rivals.map { text in
            let position = dispute.position(of: text).map { "\($0), " } ?? ""
            return "  \(position)\(text.label(now: .now)): \(place(of: text, in: dispute))"
        }
        return
            ([dispute.article, "  \(dispute.rivalry.current.label(now: .now)): in the file"]
            + rivals).map(\.withoutControls)
    }

    private static func place(of text: ConflictText, in dispute: Dispute) -> String {
        switch dispute.place(of: text).kind {
        case .file: "in the file"
        case .conflictFile: "in \(text.file ?? "")"
        case .version: "kept as version \(text.revision ?? "")"
        case .colleague: text.isOwn ? "not kept on this machine" : "only on a colleague's machine"
        }
    }
}
