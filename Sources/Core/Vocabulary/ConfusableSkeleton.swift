/// The visual form of a name. Names with equal skeletons look the same to people, even if their
/// bytes differ.
///
/// Ignores invisible characters and maps confusable letters to Latin, like the skeletons of UTS
/// #39. Only the Cyrillic and Greek letters found on keyboards are mapped. `String` compares by
/// canonical equivalence, so composed and decomposed accents are equal. Replicated state never
/// depends on a skeleton, because Unicode changes between versions.
public struct ConfusableSkeleton: Hashable, Sendable {
    private let text: String

    public init(_ name: Text) {
        let seen = name.description.unicodeScalars.lazy.filter { !Self.isInvisible($0) }
            .map { $0.properties.isWhitespace ? " " : Self.confusables[$0] ?? $0 }
        // Collapse and trim whitespace, as HTML does.
        text = String(String.UnicodeScalarView(seen)).split(separator: " ").joined(separator: " ")
    }

    /// Whether the name has no visible characters.
    public var isBlank: Bool { text.isEmpty }

    private static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
        // U+2800 is the blank Braille pattern.
        scalar.properties.isDefaultIgnorableCodePoint || scalar == "\u{2800}"
    }

    private static let confusables: [Unicode.Scalar: Unicode.Scalar] = [
        "\u{430}": "a", "\u{435}": "e", "\u{43E}": "o", "\u{440}": "p", "\u{441}": "c",
        "\u{443}": "y", "\u{445}": "x", "\u{456}": "i", "\u{458}": "j", "\u{455}": "s",
        "\u{410}": "A", "\u{412}": "B", "\u{415}": "E", "\u{41A}": "K", "\u{41C}": "M",
        "\u{41D}": "H", "\u{41E}": "O", "\u{420}": "P", "\u{421}": "C", "\u{422}": "T",
        "\u{423}": "Y", "\u{425}": "X", "\u{406}": "I", "\u{408}": "J", "\u{405}": "S",
        "\u{391}": "A", "\u{392}": "B", "\u{395}": "E", "\u{396}": "Z", "\u{397}": "H",
        "\u{399}": "I", "\u{39A}": "K", "\u{39C}": "M", "\u{39D}": "N", "\u{39F}": "O",
        "\u{3A1}": "P", "\u{3A4}": "T", "\u{3A5}": "Y", "\u{3A7}": "X", "\u{3BF}": "o",
        "\u{3BD}": "v",
    ]
}
