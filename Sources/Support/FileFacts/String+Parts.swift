extension String {
    /// The text between a prefix and a suffix, compared as bytes; nil if there is none.
    package func between(_ prefix: String, _ suffix: String) -> String? {
        guard utf8.count > prefix.utf8.count + suffix.utf8.count, utf8.starts(with: prefix.utf8),
            utf8.suffix(suffix.utf8.count).elementsEqual(suffix.utf8)
        else { return nil }
        let middle = utf8.dropFirst(prefix.utf8.count).dropLast(suffix.utf8.count)
        return String(decoding: middle, as: UTF8.self)
    }

    /// The lower-case text after the last dot of a file name; empty if there is none.
    package var fileExtension: String {
        let parts = utf8.split(separator: UInt8(ascii: "."))
        guard parts.count >= 2 else { return "" }
        return String(decoding: parts[parts.count - 1], as: UTF8.self).lowercased()
    }

    /// The text without white space at its ends.
    package var trimmed: String {
        String(drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }
}

extension Sequence<UInt8> {
    package var hexadecimal: String {
        map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }
}
