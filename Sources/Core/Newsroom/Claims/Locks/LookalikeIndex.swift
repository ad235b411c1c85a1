/// Finds the article ids that probably mean the same article as another: they differ only in letter
/// case, word separators, `./`, extra slashes or a file extension, or one is the end of the other's
/// path. It serves warnings only, and decides no lock.
package struct LookalikeIndex: Hashable, Sendable {
    /// Each id is listed under its whole spelling, and under that spelling without its extension.
    private var groups: [Key: Set<ArticleID>] = [:]

    private struct Key: Hashable {
        let spelling: String
        let kind: Kind
    }

    private enum Kind: Hashable {
        /// The spelling is the whole id.
        case whole
        /// An extension of a text format follows the spelling.
        case text
        /// Another extension follows it.
        case other
        /// Directories precede it.
        case tail
    }

    /// Ids that differ only in two of these are alike, whereas `politics.tax` and `politics.vote`
    /// are not.
    private static let textExtensions: Set<Substring> = [
        "adoc", "doc", "docx", "htm", "html", "icml", "idml", "indd", "json", "markdown", "md",
        "mdx", "odt", "org", "pdf", "rst", "rtf", "tex", "txt", "typ", "xml",
    ]
    private static let longestExtension = 5
    /// The most path components that an editor may have typed without their folder.
    private static let longestTail = 6
    /// The most ids that one group contributes to a search.
    private static let searched = 64

    package init() {}

    /// The ids that look like this one, which may include itself.
    package subscript(article: ArticleID) -> Set<ArticleID> {
        let spelling = Self.spelling(of: article)
        var keys = [Kind.whole, .text, .other, .tail].map { Key(spelling: spelling, kind: $0) }
        keys += Self.tails(of: spelling).map { Key(spelling: $0, kind: .whole) }
        if let stem = Self.stem(of: spelling) {
            keys.append(Key(spelling: stem.spelling, kind: .whole))
            if stem.kind == .text { keys.append(stem) }
        }
        return Set(keys.flatMap { (groups[$0] ?? []).prefix(Self.searched) })
    }

    func contains(_ article: ArticleID) -> Bool {
        groups[Key(spelling: Self.spelling(of: article), kind: .whole)]?.contains(article) == true
    }

    package mutating func insert(_ article: ArticleID) {
        for key in Self.keys(of: article) { groups[key, default: []].insert(article) }
    }

    package mutating func remove(_ article: ArticleID) {
        for key in Self.keys(of: article) {
            groups[key]?.remove(article)
            if groups[key]?.isEmpty == true { groups[key] = nil }
        }
    }

    private static func keys(of article: ArticleID) -> [Key] {
        let spelling = spelling(of: article)
        return [Key(spelling: spelling, kind: .whole), stem(of: spelling)].compactMap(\.self)
            + tails(of: spelling).map { Key(spelling: $0, kind: .tail) }
    }

    /// The last components of a path: `b/c` and `c` for `a/b/c`.
    private static func tails(of spelling: String) -> [String] {
        let bytes = spelling.utf8
        return bytes.indices.filter { bytes[$0] == UInt8(ascii: "/") }.suffix(longestTail).map {
            String(decoding: bytes[$0...].dropFirst(), as: UTF8.self)
        }
    }

    /// The id in lower case, without `.` and empty path components, and without separators except
    /// between digits: `1-12` is not `11-2`.
    private static func spelling(of article: ArticleID) -> String {
        var text: [Unicode.Scalar] = []
        for part in Array(article.description.lowercased().unicodeScalars).split(separator: "/")
        where part != ["."] {
            if !text.isEmpty { text.append("/") }
            for word in part.split(whereSeparator: isSeparator) {
                if isDigit(text.last), isDigit(word.first) { text.append("-") }
                text += word
            }
        }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.count)
        for scalar in text { UTF8.encode(scalar) { bytes.append($0) } }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func isSeparator(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.isASCII { return scalar == "_" || scalar == "-" || scalar == " " }
        return scalar.properties.isWhitespace || scalar.properties.isDash
    }

    private static func isDigit(_ scalar: Unicode.Scalar?) -> Bool {
        scalar?.properties.numericType != nil
    }

    /// Returns nil for a spelling without an extension.
    private static func stem(of spelling: String) -> Key? {
        guard spelling.utf8.contains(UInt8(ascii: ".")), let dot = spelling.lastIndex(of: "."),
            dot > spelling.startIndex
        else { return nil }
        let stem = String(spelling[..<dot])
        let ending = spelling[dot...].dropFirst()
        if textExtensions.contains(ending) { return Key(spelling: stem, kind: .text) }
        let isAlphanumeric = ending.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) }
        guard isAlphanumeric, ending.first?.isLetter == true, ending.count <= longestExtension
        else { return nil }
        return Key(spelling: stem, kind: .other)
    }
}
