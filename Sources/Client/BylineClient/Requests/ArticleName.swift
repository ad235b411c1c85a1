/// The validation rules for article ids.
public enum ArticleName {
    /// Returns `typed` in Unicode Normalization Form C, so that both encodings of "é" name the same
    /// article.
    ///
    /// - Throws: ``Obstacle`` unless the id has 1 to 256 bytes, contains no control or invisible
    ///   characters, and can be a URL path segment.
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
        if let unseen = firstInvisible(in: article) {
            let name = unseen.properties.name.map { " (\($0))" } ?? ""
            throw Obstacle(
                "the article id has the invisible character \(code(unseen))\(name), so "
                    + "two ids would look alike; remove it")
        }
        guard article != ".", article != ".." else {
            throw Obstacle(
                "the article id \"\(article)\" is a relative path segment, which browsers cannot "
                    + "request; choose another id")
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

    /// Returns the first invisible character: one whose removal would not change how the id looks.
    private static func firstInvisible(in article: String) -> Unicode.Scalar? {
        let scalars = article.unicodeScalars
        if article.isPrintableASCII {
            return scalars.first == " " || scalars.last == " " ? " " : nil
        }
        for end in [scalars.first, scalars.last].compactMap({ $0 })
        where end.properties.isWhitespace || end.properties.isJoinControl {
            return end
        }
        for character in article {
            let base = character.unicodeScalars.first
            for scalar in character.unicodeScalars
            where isInvisible(scalar) && !(base.map { changesAppearance(scalar, $0) } ?? false) {
                return scalar
            }
        }
        return nil
    }

    private static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
        let properties = scalar.properties
        return properties.isDefaultIgnorableCodePoint || properties.isWhitespace && scalar != " "
            || scalar == "\u{2800}"  // the blank Braille pattern
    }

    /// Returns whether `scalar` changes the appearance of `base`. Joiners do so outside ASCII, and
    /// variation selectors and tags do so for emoji and ideographs (UTS #51, UTS #37).
    private static func changesAppearance(_ scalar: Unicode.Scalar, _ base: Unicode.Scalar) -> Bool
    {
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
