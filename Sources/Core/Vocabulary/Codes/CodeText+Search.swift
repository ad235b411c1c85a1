/// Finds a code in pasted text: in a sentence, quoted in a mail, or wrapped over several lines.
extension CodeText {
    private static let length = groupSize * groupCount

    /// Returns the secret of the only valid code in `text`.
    ///
    /// Every run of consecutive words with a code's length is tried. The checksum and kind have 24
    /// bits, so other words are almost never mistaken for a code.
    ///
    /// - Throws: `several` if there are different valid codes. If there is none, the error for the
    ///   part that most resembles a code.
    public static func find(in text: String, as kind: Kind) throws(CodeError) -> [UInt8] {
        let text = narrowed(text)
        var secrets: [[UInt8]] = []
        var likeliestError: CodeError?
        for words in candidates(in: text) {
            do throws(CodeError) {
                let secret = try decode(words.joined(separator: "-"), as: kind)
                if !secrets.contains(secret) { secrets.append(secret) }
            } catch .invite {
                likeliestError = .invite
            } catch .recovery {
                likeliestError = .recovery
            } catch {
                let isGrouped = words.allSatisfy { $0.count == groupSize }
                if isGrouped, likeliestError == nil { likeliestError = error }
            }
        }
        guard secrets.count <= 1 else { throw .several(secrets.count) }
        if let secret = secrets.first { return secret }
        if let likeliestError { throw likeliestError }
        guard let damaged = damagedCode(in: text) else { throw .notFound }
        return try decode(damaged, as: kind)
    }

    /// Returns the runs of consecutive words that have as many letters and digits as a code.
    private static func candidates(in text: String) -> [ArraySlice<String>] {
        let words = text.unicodeScalars.split { !isLetterOrDigit($0) }.map { String($0) }
        var runs: [ArraySlice<String>] = []
        var start = 0
        var count = 0
        for end in words.indices {
            count += words[end].utf8.count
            while count > length {
                count -= words[start].utf8.count
                start += 1
            }
            if count == length { runs.append(words[start...end]) }
        }
        return runs
    }

    /// Returns the part of `text` that was probably meant as a code, although its length is wrong.
    private static func damagedCode(in text: String) -> String? {
        let words = text.split(whereSeparator: \.isWhitespace)
        let hyphenated = words.first { $0.split(separator: "-").count == groupCount }
        if let hyphenated {
            return String(hyphenated.unicodeScalars.filter { isLetterOrDigit($0) || $0 == "-" })
        }
        return words.count <= 1 || text.count <= 2 * length ? text : nil
    }

    private static func isLetterOrDigit(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "0"..."9", "A"..."Z", "a"..."z": true
        default: false
        }
    }
}
