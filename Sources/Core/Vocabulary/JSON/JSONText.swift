/// One JSON value (RFC 8259) as UTF-8. It is valid, has no white space between its tokens, and
/// escapes only what it must, so it can be written into other JSON as it is.
///
/// Numbers and the order of keys stay as the author wrote them.
package struct JSONText: Hashable, Sendable, CustomStringConvertible {
    /// Why bytes were refused.
    package enum Problem: Error, Hashable {
        case notJSON(expected: String, line: Int)
        case notUTF8
        /// An escape such as `\ud83d` without its other half.
        case loneSurrogate
        case tooDeep(limit: Int)
        /// A number such as `1e400`, which a reader cannot hold as a `Double`.
        case numberOutOfRange
        /// A field of an action has another type than a Flux Standard Action's.
        case wrongType(field: String, expected: String)
    }

    package enum Kind { case null, bool, number, string, array, object }

    package let bytes: [UInt8]

    /// Checks bytes from any source.
    package init(checking bytes: some Sequence<UInt8>) throws(Problem) {
        self.bytes = try JSONScanner.compacted(Array(bytes))
    }

    /// Wraps the ``bytes`` of a text that was checked before.
    package init(checked bytes: [UInt8]) { self.bytes = bytes }

    package init(object members: [(key: String, value: JSONText)]) {
        var bytes = [JSONByte.openBrace]
        for (key, value) in members {
            if bytes.count > 1 { bytes.append(JSONByte.comma) }
            bytes.appendJSONString(key)
            bytes.append(JSONByte.colon)
            bytes += value.bytes
        }
        self.bytes = bytes + [JSONByte.closeBrace]
    }

    package var description: String { String(decoding: bytes, as: UTF8.self) }

    package var kind: Kind {
        switch bytes.first {
        case JSONByte.openBrace: .object
        case JSONByte.openBracket: .array
        case JSONByte.quote: .string
        case UInt8(ascii: "t"), UInt8(ascii: "f"): .bool
        case UInt8(ascii: "n"): .null
        default: .number
        }
    }

    /// The value of a string; nil for any other kind.
    package var string: String? { kind == .string ? JSONScanner.unescaped(bytes) : nil }

    /// The elements of an array; empty for any other kind.
    package var elements: [JSONText] { kind == .array ? parts : [] }

    /// The members of an object, in order; empty for any other kind. A key may occur twice.
    package var members: [(key: String, value: JSONText)] {
        let parts = kind == .object ? parts : []
        return stride(from: 1, to: parts.count, by: 2).map {
            (parts[$0 - 1].string ?? "", parts[$0])
        }
    }

    /// The number of arrays and objects around the innermost value.
    package var depth: Int {
        var deepest = 0
        forEachPunctuation { _, depth in deepest = max(deepest, depth) }
        return deepest
    }

    /// The text with one value a line, indented by two spaces.
    package var indented: [UInt8] {
        var output: [UInt8] = []
        var copied = 0
        func newLine(_ depth: Int) {
            output.append(UInt8(ascii: "\n"))
            output += repeatElement(UInt8(ascii: " "), count: 2 * depth)
        }
        forEachPunctuation { index, depth in
            let byte = bytes[index]
            output += bytes[copied..<index]
            copied = index + 1
            if byte == JSONByte.colon {
                output += " : ".utf8
            } else if JSONByte.isClosing(byte) {
                if !JSONByte.isOpening(bytes[index - 1]) { newLine(depth - 1) }
                output.append(byte)
            } else {
                output.append(byte)
                if !JSONByte.isClosing(bytes[index + 1]) { newLine(depth) }
            }
        }
        return output + bytes[copied...]
    }

    /// The keys and values directly inside an array or object.
    private var parts: [JSONText] {
        var parts: [JSONText] = []
        var start = 1
        forEachPunctuation { index, depth in
            guard depth == 1, index > start else { return }
            parts.append(JSONText(checked: Array(bytes[start..<index])))
            start = index + 1
        }
        return parts
    }

    /// Calls `visit` for each bracket, brace, comma and colon outside of strings, with the depth of
    /// the array or object that it belongs to.
    func forEachPunctuation(_ visit: (_ index: Int, _ depth: Int) -> Void) {
        var depth = 0
        var index = 0
        while index < bytes.count {
            switch bytes[index] {
            case JSONByte.quote:
                index += 1
                while bytes[index] != JSONByte.quote {
                    index += bytes[index] == JSONByte.backslash ? 2 : 1
                }
            case JSONByte.openBrace, JSONByte.openBracket:
                depth += 1
                visit(index, depth)
            case JSONByte.closeBrace, JSONByte.closeBracket:
                visit(index, depth)
                depth -= 1
            case JSONByte.comma, JSONByte.colon: visit(index, depth)
            default: break
            }
            index += 1
        }
    }
}

/// The bytes that have a meaning in JSON.
enum JSONByte {
    static var openBrace: UInt8 { UInt8(ascii: "{") }
    static var closeBrace: UInt8 { UInt8(ascii: "}") }
    static var openBracket: UInt8 { UInt8(ascii: "[") }
    static var closeBracket: UInt8 { UInt8(ascii: "]") }
    static var comma: UInt8 { UInt8(ascii: ",") }
    static var colon: UInt8 { UInt8(ascii: ":") }
    static var quote: UInt8 { UInt8(ascii: "\"") }
    static var backslash: UInt8 { UInt8(ascii: "\\") }

    /// The letters that follow a backslash, and the bytes that they stand for.
    static let escapes = Array(zip(#""\bfnrt"#.utf8, "\"\\\u{8}\u{c}\n\r\t".utf8))

    static func isOpening(_ byte: UInt8) -> Bool { byte == openBrace || byte == openBracket }
    static func isClosing(_ byte: UInt8) -> Bool { byte == closeBrace || byte == closeBracket }
    static func needsEscape(_ byte: UInt8) -> Bool {
        byte < 0x20 || byte == quote || byte == backslash
    }
}

extension [UInt8] {
    /// Appends a string in quotes, with the escapes that RFC 8259, section 7, requires.
    mutating func appendJSONString(_ string: String) {
        var string = string
        append(JSONByte.quote)
        string.withUTF8 { text in
            guard text.contains(where: JSONByte.needsEscape) else {
                return append(contentsOf: text)
            }
            for byte in text { appendEscaped(byte) }
        }
        append(JSONByte.quote)
    }

    mutating func appendEscaped(_ byte: UInt8) {
        guard JSONByte.needsEscape(byte) else { return append(byte) }
        append(JSONByte.backslash)
        if let (letter, _) = JSONByte.escapes.first(where: { $1 == byte }) { return append(letter) }
        append(contentsOf: (byte < 0x10 ? "u000" : "u00").utf8)
        append(contentsOf: String(byte, radix: 16).utf8)
    }
}
