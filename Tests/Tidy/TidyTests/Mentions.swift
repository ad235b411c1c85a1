/// The names in a file's code, and the role of each occurrence. This is a textual heuristic that
/// relies on the formatter's layout.
struct Mentions {
    /// How a name is used.
    enum Role {
        /// `func name`, `let name`, `struct Name`.
        case declared
        /// `case name` of an enum.
        case declaredCase
        /// `.name` or `Type.name`, which constructs an enum value.
        case made
        /// Any other use, including an enum case in a pattern or a comparison.
        case named
    }

    /// A name, its zero-based line and its role.
    typealias Mention = (name: String, line: Int, role: Role)

    private(set) var all: [Mention] = []

    private let code: [UInt8]
    private var position = 0
    private var line = 0
    private var depth = 0
    private var last = (name: "", end: 0, line: -1)
    /// Inside `case ...`: the nesting depth, whether `case` starts the line, and the index of its
    /// first mention.
    private var pattern: (depth: Int, startsLine: Bool, first: Int)?

    private static let declaring: Set<String> = [
        "func", "var", "let", "struct", "class", "enum", "protocol", "typealias", "actor",
    ]

    private static let binding: Set<String> = ["let", "var", "is"]

    /// Reads a file's blanked code.
    init(in text: String) {
        code = Array(text.utf8)
        while position < code.count {
            if code[position].isNamePart { name() } else { mark() }
        }
    }

    private mutating func name() {
        let start = position
        while position < code.count, code[position].isNamePart { position += 1 }
        let name = String(decoding: code[start..<position], as: UTF8.self)
        let isFirst = last.line != line || last.name == "indirect"
        defer { last = (name, position, line) }
        if name == "case" {
            pattern = (depth, isFirst, all.count)
        } else if name == "where" || name == "in" {
            endPattern(isDeclaration: false)
        } else if !name.isNumber {
            all.append((name, line, role(of: name, at: start)))
        }
    }

    private func role(of name: String, at start: Int) -> Role {
        guard start > 0, code[start - 1] == UInt8(ascii: ".") else {
            if pattern?.depth == depth { return .declaredCase }
            let isDeclared = last.line == line && Self.declaring.contains(last.name)
            return isDeclared && !Self.declaring.contains(name) ? .declared : .named
        }
        if pattern != nil { return .named }
        if last.end == start - 1, last.line == line {
            return last.name.first?.isUppercase == true ? .made : .named
        }
        // The text before the dot distinguishes member access, a comparison and an implicit member.
        var before = start - 2
        if before >= 0, ")]}?!`".utf8.contains(code[before]) { return .named }
        while before > 0, code[before] == UInt8(ascii: " ") { before -= 1 }
        let isCompared =
            before > 0 && code[before] == UInt8(ascii: "=") && "=!".utf8.contains(code[before - 1])
        return isCompared ? .named : .made
    }

    private mutating func mark() {
        let byte = code[position]
        position += 1
        switch byte {
        case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"): depth += 1
        case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"): depth -= 1
        case UInt8(ascii: "\n"): line += 1
        default: break
        }
        guard let pattern, depth <= pattern.depth else { return }
        // A switch's patterns end with a colon.
        if depth < pattern.depth || byte == UInt8(ascii: ":") {
            endPattern(isDeclaration: false)
        } else if byte == UInt8(ascii: "=")
            || byte == UInt8(ascii: "\n") && code[position - 2] != UInt8(ascii: ",")
        {
            endPattern(isDeclaration: true)
        }
    }

    private mutating func endPattern(isDeclaration: Bool) {
        guard let pattern else { return }
        self.pattern = nil
        // `if case` does not begin its line, and `case let x as Y` may end with it.
        let isBinding = all.count > pattern.first && Self.binding.contains(all[pattern.first].name)
        if isDeclaration && pattern.startsLine && !isBinding { return }
        for index in pattern.first..<all.count where all[index].role == .declaredCase {
            all[index].role = .named
        }
    }
}

extension UInt8 {
    fileprivate var isNamePart: Bool {
        switch self {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "_"), UInt8(ascii: "$"),
            0x80...:
            true
        default: false
        }
    }
}

extension String {
    fileprivate var isNumber: Bool { utf8.first.map { $0 < 0x3a && $0 != 0x24 } ?? true }
}
