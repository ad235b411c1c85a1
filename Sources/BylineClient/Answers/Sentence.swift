extension String {
    /// "Grace claimed budget." of "Grace claimed budget": events and answers leave it to whoever
    /// shows them whether they stand alone.
    public var asSentence: String { prefix(1).uppercased() + dropFirst() + "." }

    /// This text without what could command a terminal or reorder its line: control characters and
    /// directional overrides (UAX #9) come out as U+FFFD. Names and notes are other people's words.
    public var withoutControls: String {
        guard !isPlain else { return self }
        return String(
            UnicodeScalarView(unicodeScalars.map { Self.isHarmless($0) ? $0 : "\u{FFFD}" }))
    }

    /// Whether it is printable ASCII, as most text is: that is seen at once.
    var isPlain: Bool { utf8.allSatisfy { (0x20...0x7E).contains($0) } }

    /// The same with each such character as an escape of JSON's (RFC 8259, section 7), so that
    /// nothing is lost; line feeds stay.
    package var escapingControls: String {
        guard !isPlain else { return self }
        return unicodeScalars.reduce(into: "") { text, scalar in
            if scalar == "\n" || Self.isHarmless(scalar) {
                text.unicodeScalars.append(scalar)
            } else {
                // All of them are in the first plane: one escape each.
                let digits = String(scalar.value, radix: 16)
                text += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            }
        }
    }

    private static func isHarmless(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .lineSeparator, .paragraphSeparator, .surrogate: return false
        default: break
        }
        switch scalar.value {
        // Directional embeddings, overrides and isolates, and marks.
        case 0x202A...0x202E, 0x2066...0x2069, 0x200E, 0x200F, 0x061C: return false
        default: return true
        }
    }
}
