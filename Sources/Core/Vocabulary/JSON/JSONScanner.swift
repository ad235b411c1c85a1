/// Checks JSON in one pass, and copies it without white space and needless escapes.
///
/// It accepts a comma before a closing bracket, as Foundation's decoder does, and drops it.
struct JSONScanner {
    private typealias Problem = JSONText.Problem

    private let input: [UInt8]
    private var index = 0
    private var output: [UInt8] = []

    private init(_ input: [UInt8]) {
        self.input = input
        output.reserveCapacity(input.count)
    }

    static func compacted(_ input: [UInt8]) throws(JSONText.Problem) -> [UInt8] {
        guard String(validating: input, as: UTF8.self) != nil else { throw .notUTF8 }
        var scanner = JSONScanner(input)
        // Windows' editors and PowerShell begin a file with it (RFC 8259, section 8.1).
        let byteOrderMark = "\u{feff}".utf8
        if input.starts(with: byteOrderMark) { scanner.index = byteOrderMark.count }
        try scanner.copyValue(depth: 0)
        scanner.skipSpace()
        guard scanner.next == nil else { throw scanner.expected("the end") }
        return scanner.output
    }

    /// Returns the value of a string in quotes.
    static func unescaped(_ literal: [UInt8]) -> String? {
        var scanner = JSONScanner(literal)
        guard (try? scanner.copyString(isEscaping: false)) != nil else { return nil }
        return String(decoding: scanner.output.dropFirst().dropLast(), as: UTF8.self)
    }

    private var next: UInt8? { index < input.count ? input[index] : nil }

    private func expected(_ token: String) -> Problem {
        // UTF-16 without a byte order mark is valid UTF-8, if it has only ASCII.
        if next == 0 { return .notUTF8 }
        let breaks = String(decoding: input[..<index], as: UTF8.self).count {
            $0 == "\n" || $0 == "\r" || $0 == "\r\n"
        }
        return .notJSON(expected: token, line: breaks + 1)
    }

    private mutating func skipSpace() {
        while next == 0x20 || next == 0x0a || next == 0x0d || next == 0x09 { index += 1 }
    }

    private mutating func skip(_ byte: UInt8) -> Bool {
        guard next == byte else { return false }
        index += 1
        return true
    }

    private mutating func copy(_ byte: UInt8) -> Bool {
        guard skip(byte) else { return false }
        output.append(byte)
        return true
    }

    private mutating func copyValue(depth: Int) throws(Problem) {
        skipSpace()
        switch next {
        case JSONByte.openBrace: try copyContainer(isObject: true, depth: depth + 1)
        case JSONByte.openBracket: try copyContainer(isObject: false, depth: depth + 1)
        case JSONByte.quote: try copyString()
        case UInt8(ascii: "t"): try copyWord("true")
        case UInt8(ascii: "f"): try copyWord("false")
        case UInt8(ascii: "n"): try copyWord("null")
        default: try copyNumber()
        }
    }

    private mutating func copyContainer(isObject: Bool, depth: Int) throws(Problem) {
        guard depth <= VocabularyLimits.jsonDepth else {
            throw .tooDeep(limit: VocabularyLimits.jsonDepth)
        }
        let closing = isObject ? JSONByte.closeBrace : JSONByte.closeBracket
        _ = copy(input[index])
        var isFirst = true
        repeat {
            skipSpace()
            if next == closing { break }
            if !isFirst { output.append(JSONByte.comma) }
            isFirst = false
            if isObject {
                try copyString()
                skipSpace()
                guard copy(JSONByte.colon) else { throw expected("a colon") }
            }
            try copyValue(depth: depth)
            skipSpace()
        } while skip(JSONByte.comma)
        guard copy(closing) else { throw expected(isObject ? "a comma or }" : "a comma or ]") }
    }

    private mutating func copyWord(_ word: String) throws(Problem) {
        for byte in word.utf8 where !copy(byte) { throw expected("a value") }
    }

    /// RFC 8259, section 6.
    private mutating func copyNumber() throws(Problem) {
        _ = copy(UInt8(ascii: "-"))
        if !copy(UInt8(ascii: "0")) { try copyDigits() }
        if copy(UInt8(ascii: ".")) { try copyDigits() }
        guard copy(UInt8(ascii: "e")) || copy(UInt8(ascii: "E")) else { return }
        _ = copy(UInt8(ascii: "+")) || copy(UInt8(ascii: "-"))
        try copyDigits()
    }

    private mutating func copyDigits() throws(Problem) {
        let start = index
        while let digit = next, (0x30...0x39).contains(digit) { _ = copy(digit) }
        guard index > start else { throw expected("a value") }
    }

    private mutating func copyString(isEscaping: Bool = true) throws(Problem) {
        guard copy(JSONByte.quote) else { throw expected("a key in quotation marks") }
        while true {
            let start = index
            while let byte = next, !JSONByte.needsEscape(byte) { index += 1 }
            output += input[start..<index]
            if copy(JSONByte.quote) { return }
            for byte in try readEscape().utf8 {
                if isEscaping { output.appendEscaped(byte) } else { output.append(byte) }
            }
        }
    }

    private mutating func readEscape() throws(Problem) -> Unicode.Scalar {
        guard skip(JSONByte.backslash) else { throw expected("a closing quotation mark") }
        if skip(UInt8(ascii: "/")) { return "/" }
        for (letter, byte) in JSONByte.escapes where skip(letter) { return Unicode.Scalar(byte) }
        let high = try readCodeUnit()
        if let scalar = Unicode.Scalar(high) { return scalar }
        // Half of a surrogate pair is no character, and most readers refuse it.
        guard UTF16.isLeadSurrogate(high), skip(JSONByte.backslash), next == UInt8(ascii: "u")
        else { throw .loneSurrogate }
        let low = try readCodeUnit()
        guard UTF16.isTrailSurrogate(low),
            let scalar = String(decoding: [high, low], as: UTF16.self).unicodeScalars.first
        else { throw .loneSurrogate }
        return scalar
    }

    private mutating func readCodeUnit() throws(Problem) -> UInt16 {
        guard skip(UInt8(ascii: "u")) else { throw expected("a valid escape") }
        var unit: UInt16 = 0
        for _ in 0..<4 {
            guard let byte = next, let digit = Character(Unicode.Scalar(byte)).hexDigitValue else {
                throw expected("a valid escape")
            }
            unit = unit << 4 | UInt16(digit)
            index += 1
        }
        return unit
    }
}
