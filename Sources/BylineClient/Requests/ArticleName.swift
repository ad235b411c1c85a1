/// The rules for what people and programs may type as an article's id.
public enum ArticleName {
    /// `typed` in Unicode normal form C, so that two keyboards' "é" name one article.
    ///
    /// - Throws: ``Obstacle`` unless it is 1 to 256 bytes without control characters, looks
    ///   unlike every other id, and can stand in a path.
    public static func normalized(_ typed: String) throws(Obstacle) -> String {
        let article = typed.normalFormC
        let bytes = article.utf8.count
        guard bytes > 0 else { throw emptyID }
        guard bytes <= Limits.articleBytes else { throw longID(bytes: bytes) }
        let scalars = article.unicodeScalars
        if let control = scalars.first(where: {
            $0.value < 0x20 || (0x7F...0x9F).contains($0.value)
        }) {
            throw controlInID(control)
        }
        if let unseen = unseen(in: article) {
            let name = unseen.properties.name.map { " (\($0))" } ?? ""
            throw Obstacle(
                "the article id has the character \(code(unseen))\(name) where nobody sees it, so "
                    + "two ids would look alike; leave it out")
        }
        guard article != ".", article != ".." else {
            throw Obstacle(
                "the article id \"\(article)\" is a step in a path, so no browser can ask for it; "
                    + "choose another")
        }
        return article
    }

    static let emptyID = Obstacle(
        "the article id is empty; give 1 to \(Limits.articleBytes) bytes of UTF-8")

    static func longID(bytes: Int) -> Obstacle {
        Obstacle(
            "the article id has \(bytes) bytes; give at most \(Limits.articleBytes) bytes, for "
                + "example your CMS's id instead of the headline")
    }

    static func controlInID(_ control: Unicode.Scalar) -> Obstacle {
        Obstacle("the article id has the control character \(code(control)); leave it out")
    }

    /// The first character without which the id would look the same.
    private static func unseen(in article: String) -> Unicode.Scalar? {
        let scalars = article.unicodeScalars
        for end in [scalars.first, scalars.last].compactMap({ $0 })
        where end.properties.isWhitespace || end.properties.isJoinControl {
            return end
        }
        guard !article.isPlain else { return nil }
        for character in article {
            let base = character.unicodeScalars.first
            for scalar in character.unicodeScalars
            where isUnseen(scalar) && !(base.map { shapes(scalar, $0) } ?? false) {
                return scalar
            }
        }
        return nil
    }

    private static func isUnseen(_ scalar: Unicode.Scalar) -> Bool {
        let properties = scalar.properties
        return properties.isDefaultIgnorableCodePoint || properties.isWhitespace && scalar != " "
            || scalar == "\u{2800}"  // a Braille pattern without a dot
    }

    /// Whether `scalar` gives what precedes it another shape: joiners do outside of ASCII,
    /// variation selectors and tags do with emoji and ideographs (UTS #51, UTS #37).
    private static func shapes(_ scalar: Unicode.Scalar, _ base: Unicode.Scalar) -> Bool {
        guard !base.isASCII else { return false }
        if scalar.properties.isJoinControl { return true }
        let isSelector = scalar.properties.isVariationSelector
        let isTag = ("\u{E0020}"..."\u{E007F}").contains(scalar)
        return (isSelector || isTag) && (base.properties.isEmoji || base.properties.isIdeographic)
    }

    private static func code(_ scalar: Unicode.Scalar) -> String {
        let digits = String(scalar.value, radix: 16, uppercase: true)
        return "U+" + String(repeating: "0", count: max(0, 4 - digits.count)) + digits
    }
}
