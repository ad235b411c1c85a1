/// Groups article ids by their letters and digits, so that a claim is compared with a few
/// lookalikes, and not with every lock. It serves warnings only, and decides no lock.
package struct LookalikeIndex: Hashable, Sendable {
    /// The length of "markdown".
    private static let longestExtension = 8

    private var groups: [[UInt8]: Set<ArticleID>] = [:]

    package init() {}

    /// The ids that differ from this one only in letter case, punctuation or extensions.
    package subscript(article: ArticleID) -> Set<ArticleID> { groups[Self.key(of: article)] ?? [] }

    package mutating func insert(_ article: ArticleID) {
        groups[Self.key(of: article), default: []].insert(article)
    }

    package mutating func remove(_ article: ArticleID) {
        let key = Self.key(of: article)
        groups[key]?.remove(article)
        if groups[key]?.isEmpty == true { groups[key] = nil }
    }

    /// For example, `./Front-Page.md` has the key `frontpage`.
    private static func key(of article: ArticleID) -> [UInt8] {
        var key: [UInt8] = []
        var lastDot: Int?
        for scalar in article.description.lowercased().unicodeScalars {
            if scalar == "." || scalar == "/" {
                dropExtension(from: &key, at: lastDot)
                lastDot = scalar == "." ? key.count : nil
            } else if ("0"..."9").contains(scalar) || scalar.properties.isAlphabetic {
                key += scalar.utf8
            }
        }
        dropExtension(from: &key, at: lastDot)
        return key
    }

    private static func dropExtension(from key: inout [UInt8], at start: Int?) {
        guard let start, (1...longestExtension).contains(key.count - start) else { return }
        let beginsWithLetter = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(key[start])
        if beginsWithLetter { key.removeSubrange(start...) }
    }
}
