/// Swift source text with comments and the contents of string literals blanked, so that rules see
/// only code. Lines and columns are preserved. It handles line comments, nested block comments, and
/// plain, raw and multi-line literals. Interpolations count as code.
struct CodeText {
    private let source: [UInt8]
    private var position = 0
    private var result: [UInt8] = []

    /// `text` with comments and literals' contents replaced by spaces.
    static func blanked(_ text: String) -> String {
        var scanner = CodeText(source: Array(text.utf8))
        scanner.result.reserveCapacity(scanner.source.count)
        while scanner.position < scanner.source.count { scanner.code() }
        return String(decoding: scanner.result, as: UTF8.self)
    }

    private init(source: [UInt8]) { self.source = source }

    /// Scans to the end of the text, or to the closing parenthesis that matches an opening one.
    private mutating func code() {
        var depth = 0
        while position < source.count {
            if at("/", "/") {
                while position < source.count, source[position] != UInt8(ascii: "\n") { blank() }
            } else if at("/", "*") {
                blockComment()
            } else if let hashes = literalHashes() {
                literal(hashes)
            } else {
                let byte = source[position]
                keep()
                if byte == UInt8(ascii: "(") { depth += 1 }
                if byte == UInt8(ascii: ")") {
                    depth -= 1
                    if depth <= 0 { return }
                }
            }
        }
    }

    private mutating func blockComment() {
        var depth = 0
        repeat {
            if at("/", "*") {
                depth += 1
                blank(2)
            } else if at("*", "/") {
                depth -= 1
                blank(2)
            } else {
                blank()
            }
        } while depth > 0 && position < source.count
    }

    /// Returns the number of `#` before a literal's opening quote; nil if no literal starts here.
    private func literalHashes() -> Int? {
        guard at("#") || at("\"") else { return nil }
        let hashes = count(of: "#", from: position)
        return count(of: "\"", from: position + hashes) > 0 ? hashes : nil
    }

    private mutating func literal(_ hashes: Int) {
        keep(hashes)
        let quotes = count(of: "\"", from: position) >= 3 ? 3 : 1
        keep(quotes)
        while position < source.count, !closes(quotes, hashes), !(quotes == 1 && at("\n")) {
            guard at("\\"), count(of: "#", from: position + 1) >= hashes else {
                blank()
                continue
            }
            blank(1 + hashes)
            if at("(") { code() } else { blank() }
        }
        if closes(quotes, hashes) { keep(quotes + hashes) }
    }

    private func closes(_ quotes: Int, _ hashes: Int) -> Bool {
        at("\"") && count(of: "\"", from: position) >= quotes
            && count(of: "#", from: position + quotes) >= hashes
    }

    private func at(_ first: Unicode.Scalar, _ second: Unicode.Scalar? = nil) -> Bool {
        guard position < source.count, source[position] == UInt8(ascii: first) else { return false }
        guard let second else { return true }
        return position + 1 < source.count && source[position + 1] == UInt8(ascii: second)
    }

    private func count(of mark: Unicode.Scalar, from start: Int) -> Int {
        var end = start
        while end < source.count, source[end] == UInt8(ascii: mark) { end += 1 }
        return end - start
    }

    private mutating func keep(_ count: Int = 1) {
        result += source[position..<min(position + count, source.count)]
        position += count
    }

    private mutating func blank(_ count: Int = 1) {
        for byte in source[position..<min(position + count, source.count)] {
            // A character of several bytes takes one column.
            guard byte & 0xc0 != 0x80 else { continue }
            result.append(byte == UInt8(ascii: "\n") ? byte : UInt8(ascii: " "))
        }
        position += count
    }
}
