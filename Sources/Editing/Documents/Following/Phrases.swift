/// Every three consecutive words of a text, as hashes.
///
/// Punctuation and line ends do not count, because programs disagree on them. After a digit,
/// punctuation ends a word, so that "2.4" differs from "24". Markup ends a phrase, so that the ids
/// and dates in attributes form none.
package struct Phrases: Hashable, Sendable {
    /// Sorted, and without repetitions.
    private let hashes: [UInt64]

    /// Collects the phrases of a text, or returns nil for a file without words: a large file, a
    /// binary one or a PDF.
    package init?(_ bytes: [UInt8]) {
        guard bytes.count <= DocumentLimits.comparedBytes, !bytes.contains(0),
            !bytes.starts(with: "%PDF".utf8)
        else { return nil }
        var reader = PhraseReader()
        var index = bytes.starts(with: "\u{FEFF}".utf8) ? 3 : 0
        reader.addEdge()
        while index < bytes.count {
            // Chinese and Japanese have no spaces, so each of U+3000 to U+9FFF is a word.
            if (0xE3...0xE9).contains(bytes[index]), index + 3 <= bytes.count {
                reader.endWord()
                for byte in bytes[index..<index + 3] { reader.add(byte) }
                reader.endWord()
                index += 3
            } else {
                reader.add(bytes[index])
                index += 1
            }
        }
        reader.addEdge()
        guard !reader.phrases.isEmpty else { return nil }
        var unique: [UInt64] = []
        for hash in reader.phrases.sorted() where hash != unique.last { unique.append(hash) }
        hashes = unique
    }

    var byteCount: Int { hashes.count * MemoryLayout<UInt64>.size }

    /// Whether this text lacks the changes that led from `base` to `replaced`.
    ///
    /// For example, Ada corrects "Monday" to "Tuesday". Grace's old window lacks the phrases with
    /// "Tuesday", and has those with "Monday" again. If Grace corrects the word to "Friday"
    /// instead, none of the old phrases returns, and she has undone nothing.
    package func undoesChanges(from base: Phrases, to replaced: Phrases) -> Bool {
        let added = Self.subtract(base.hashes, from: replaced.hashes)
        let removed = Self.subtract(replaced.hashes, from: base.hashes)
        let kept = added.count - Self.subtract(hashes, from: added).count
        let returned = removed.count - Self.subtract(hashes, from: removed).count
        let areAdditionsGone = kept * 10 <= added.count
        let wasExtended = added.count - removed.count >= DocumentLimits.addedPhrases
        guard areAdditionsGone else { return false }
        return returned > kept || wasExtended
    }

    /// How many of these a later text lacks.
    func countLost(in next: Phrases) -> Int { Self.subtract(next.hashes, from: hashes).count }

    private static func subtract(_ others: [UInt64], from hashes: [UInt64]) -> [UInt64] {
        var index = 0
        return hashes.filter { hash in
            while index < others.count, others[index] < hash { index += 1 }
            return index == others.count || others[index] != hash
        }
    }
}

/// Splits bytes into words, and hashes the words and their phrases with FNV-1a.
private struct PhraseReader {
    private static let emptyWord: UInt64 = 0xCBF2_9CE4_8422_2325
    private static let prime: UInt64 = 0x100_0000_01B3

    private(set) var phrases: [UInt64] = []
    private var word: UInt64?
    private var isAfterDigit = false
    private var previous: UInt64?
    private var beforePrevious: UInt64?

    mutating func add(_ byte: UInt8) {
        switch Unicode.Scalar(byte) {
        case "0"..."9", "A"..."Z", "a"..."z", "\u{80}"...:
            word = ((word ?? Self.emptyWord) ^ UInt64(byte)) &* Self.prime
        case " ", "\t"..."\r": endWord()
        case "=", "<", ">", "\\", "{", "}":
            endWord()
            previous = nil
            beforePrevious = nil
        default: if isAfterDigit { endWord() }
        }
        isAfterDigit = ("0"..."9").contains(Unicode.Scalar(byte))
    }

    mutating func endWord() { if let word = word.take() { append(word) } }

    /// Adds two empty words, so that a text's first and last words are in three phrases too.
    mutating func addEdge() {
        endWord()
        append(Self.emptyWord)
        append(Self.emptyWord)
    }

    private static func mix(_ hash: UInt64, _ word: UInt64) -> UInt64 {
        (hash ^ hash >> 32) &* 0x9E37_79B9_7F4A_7C15 &+ word
    }

    private mutating func append(_ word: UInt64) {
        if let beforePrevious, let previous {
            phrases.append(Self.mix(Self.mix(beforePrevious, previous), word))
        }
        beforePrevious = exchange(&previous, with: word)
    }
}
