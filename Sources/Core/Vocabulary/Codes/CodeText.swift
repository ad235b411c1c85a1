/// Encodes 32-byte secrets for people to type: eight groups of seven unambiguous letters and digits
/// (Crockford's base 32). The last four characters are check symbols.
///
/// The characters form two interleaved Reed-Solomon codewords, so the decoder can locate one wrong
/// character or two swapped neighbours.
public enum CodeText {
    /// The purpose of a code. A future format will use a new number.
    public enum Kind: UInt8, Sendable {
        /// For `byline join`: an invite's newsroom and secret.
        case join = 1
        /// For `byline recover`: the private recovery key.
        case recovery = 2
    }

    private static let letters = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
    /// Look-alike characters that are accepted in place of those in the alphabet.
    private static let lookAlikes: [Character: Character] = [
        "O": "0", "I": "1", "L": "1", "U": "V",
    ]
    static let groupSize = 7
    static let groupCount = 8
    private static let dataCount = 52
    private static let code = ReedSolomon(polynomial: 0b100101, checks: 2)

    /// Returns the code for a 32-byte secret.
    public static func encode(_ content: [UInt8], as kind: Kind) -> String {
        var digits = regrouped(
            [Int(kind.rawValue)] + content.flatMap { [Int($0 >> 4), Int($0 & 15)] }, of: 4, into: 5)
        precondition(digits.count == dataCount, "a secret has 32 bytes")
        let checks = words(of: digits).map(code.checks)
        for place in 0..<2 { digits += checks.map { $0[place] } }
        return grouped(digits.map { letters[$0] }).joined(separator: "-")
    }

    /// Returns the secret in a code. Ignores case, width, whitespace and hyphens.
    public static func decode(_ text: String, as kind: Kind) throws(CodeError) -> [UInt8] {
        let typed = narrowed(text).uppercased().split {
            $0.isWhitespace || "-\u{2010}\u{2011}–—".contains($0)
        }
        let marks = typed.joined()
        guard marks.count == groupSize * groupCount else {
            let odd = typed.count == groupCount ? typed.first { $0.count != groupSize } : nil
            throw .length(marks.count, of: groupSize * groupCount, oddGroup: odd.map(String.init))
        }
        let groups = grouped(Array(marks))
        let digits = marks.map { letters.firstIndex(of: lookAlikes[$0] ?? $0) }
        var slips = digits.indices.filter { digits[$0] == nil }
        if slips.isEmpty {
            let words = words(of: digits.compactMap(\.self))
            let wrong = words.indices.filter {
                code.checks(of: Array(words[$0].dropLast(2))) != Array(words[$0].suffix(2))
            }
            slips = wrong.compactMap { word in code.error(in: words[word]).map { 2 * $0 + word } }
            guard wrong.isEmpty else {
                // Several errors in one codeword may be mislocated, or not located at all.
                let isFound = slips.count == wrong.count
                throw .typo(in: isFound ? names(of: slips, in: groups) : [])
            }
        }
        guard slips.isEmpty else { throw .typo(in: names(of: slips, in: groups)) }
        let halves = regrouped(digits.prefix(dataCount).compactMap(\.self), of: 5, into: 4)
        guard halves[0] == kind.rawValue else { throw error(for: halves[0]) }
        return stride(from: 1, to: halves.count, by: 2).map {
            UInt8(halves[$0] << 4 | halves[$0 + 1])
        }
    }

    /// Replaces the full-width letters, digits and hyphens of East Asian keyboards with ASCII.
    static func narrowed(_ text: String) -> String {
        let scalars = text.unicodeScalars.map { scalar -> Unicode.Scalar in
            switch scalar.value {
            case 0xFF01...0xFF5E: return Unicode.Scalar(UInt8(scalar.value - 0xFEE0))
            case 0x2212, 0x30FC, 0xFF70: return "-"
            default: return scalar
            }
        }
        return String(String.UnicodeScalarView(scalars))
    }

    private static func error(for kind: Int) -> CodeError {
        switch Kind(rawValue: UInt8(kind)) {
        case .join: .invite
        case .recovery: .recovery
        case nil: .newer
        }
    }

    private static func words(of digits: [Int]) -> [[Int]] {
        (0..<2).map { word in stride(from: word, to: digits.count, by: 2).map { digits[$0] } }
    }

    private static func grouped(_ marks: [Character]) -> [String] {
        stride(from: 0, to: marks.count, by: groupSize).map { String(marks[$0..<$0 + groupSize]) }
    }

    private static func names(of slips: [Int], in groups: [String]) -> [String] {
        Set(slips.map { $0 / groupSize }).sorted().map { "\(groups[$0]) (group \($0 + 1))" }
    }

    /// Repacks `size`-bit numbers as `newSize`-bit numbers, and drops leftover bits.
    package static func regrouped(_ numbers: [Int], of size: Int, into newSize: Int) -> [Int] {
        let bits = numbers.flatMap { number in (0..<size).reversed().map { number >> $0 & 1 } }
        return stride(from: 0, through: bits.count - newSize, by: newSize).map {
            bits[$0..<$0 + newSize].reduce(0) { $0 << 1 | $1 }
        }
    }
}
