internal import BylineClient
internal import Newsroom
internal import Replication

/// Decides whether two different article ids probably mean the same article.
enum SimilarIDs {
    /// Extensions of text formats. Ids that differ only in two of these are similar, whereas
    /// `politics.budget` and `politics.vote` are not.
    private static let textExtensions: Set<Substring> = [
        "adoc", "doc", "docx", "htm", "html", "icml", "idml", "indd", "json", "markdown", "md",
        "mdx", "odt", "org", "pdf", "rst", "rtf", "tex", "txt", "typ", "xml",
    ]
    private static let longestExtension = 5

    /// Whether the ids differ only in letter case, word separators, `./`, extra slashes, or a file
    /// extension.
    static func match(_ one: String, _ other: String) -> Bool {
        let (one, other) = (skeleton(one), skeleton(other))
        if one == other { return true }
        let (first, second) = (split(one), split(other))
        guard first.stem == second.stem else { return first.stem == other || second.stem == one }
        guard let left = first.ending, let right = second.ending else { return true }
        return textExtensions.contains(left) && textExtensions.contains(right)
    }

    /// The id in lower case, without `.` and empty path components, and without separators except
    /// between digits: `1-12` is not `11-2`.
    private static func skeleton(_ id: String) -> String {
        let path = id.lowercased().split(separator: "/").filter { $0 != "." }.joined(separator: "/")
        let words = path.split { character in
            character == "_" || character.isWhitespace
                || character.unicodeScalars.first?.properties.isDash == true
        }
        return words.reduce(into: "") { text, word in
            if text.last?.isNumber == true, word.first?.isNumber == true { text += "-" }
            text += word
        }
    }

    private static func split(_ id: String) -> (stem: Substring, ending: Substring?) {
        guard let dot = id.lastIndex(of: "."), dot > id.startIndex else { return (id[...], nil) }
        let ending = id[id.index(after: dot)...]
        let isExtension =
            ending.first?.isLetter == true && ending.count <= longestExtension
            && ending.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) }
        return isExtension || textExtensions.contains(ending)
            ? (id[..<dot], ending) : (id[...], nil)
    }
}

extension Views {
    /// Warns that colleagues hold or claim ids similar to the article's; nil if none does.
    func similarLocksWarning(for article: ArticleID) -> String? {
        let id = article.description
        var similar: [Claim] = []
        // order-free: sorted below
        for other in state.locking.lockTable.lookalikes[article] where other != article {
            guard let contest = state.locking.lockTable.contests[other],
                let claim = contest.lock?.claim ?? contest.pending.first,
                claim.member != state.member, SimilarIDs.match(id, other.description)
            else { continue }
            similar.append(claim)
        }
        guard !similar.isEmpty else { return nil }
        let locks = similar.sorted { $0.article < $1.article }.prefix(
            NewsroomAPILimits.namedMembers
        )
        .map { "\(holder(of: $0)) holds \($0.article)" }
        return "\(locks.joined(separator: " and ")), which looks like \(article) but is a separate "
            + "lock; if it is the same article, release \(article) and ask for that one"
    }
}
