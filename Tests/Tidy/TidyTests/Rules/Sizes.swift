/// The size limits that keep code readable.
enum Sizes {
    static let functionLines = 70
    static let lineColumns = 100
}

extension Rule {
    static let lineLength = Rule("lines are short", in: \.isSwift) { file, index in
        let count = file.lines[index].count
        guard count > Sizes.lineColumns else { return nil }
        return file.finding(
            index, "the line has \(count) columns, more than \(Sizes.lineColumns)",
            instead: "wrap it, or run scripts/format")
    }

    static let functionLength = Rule("functions fit on a screen") { files in
        files.filter { $0.isSwift && $0.isSource && $0.lines.count > Sizes.functionLines }
            .flatMap { file in
                file.code.indices.compactMap { index in
                    guard let end = Functions.end(in: file.code, startingAt: index) else {
                        return nil
                    }
                    let count = end - index + 1
                    guard count > Sizes.functionLines,
                        !Functions.isExhaustiveSwitch(file.code[index...end])
                    else { return nil }
                    return file.finding(
                        index, "the function has \(count) lines, more than \(Sizes.functionLines)",
                        instead: "split it into named steps")
                }
            }
    }
}

/// Finds functions by counting braces: good enough for code that the formatter laid out.
enum Functions {
    /// Whether a function's body is one `switch` without a `default`. Splitting such a table would
    /// keep the compiler from noticing a missing case.
    static func isExhaustiveSwitch(_ lines: ArraySlice<Substring>) -> Bool {
        let body = lines.drop { !$0.trimmed.hasSuffix("{") }.dropFirst().dropLast()
        guard let first = body.first else { return false }
        let margin = first.prefix { $0 == " " }.count
        let outer = body.dropFirst().dropLast().filter {
            !$0.trimmed.isEmpty && $0.prefix { $0 == " " }.count == margin
        }
        return first.has("switch") && outer.allSatisfy { $0.trimmed.hasPrefix("case ") }
    }

    /// Returns the last line of the function, initializer or computed property that starts on line
    /// `start`; nil if none starts there or it has no body.
    static func end(in code: [Substring], startingAt start: Int) -> Int? {
        let line = code[start]
        let isFunction = line.has("func") || line.has("deinit") || line.has("subscript")
        let isInit = ["init(", "init?(", "init<"].contains {
            line.trimmed.hasPrefix($0) || line.has(" " + $0)
        }
        let isProperty = line.has("var") && line.trimmed.hasSuffix("{") && !line.contains("=")
        guard isFunction || isInit || isProperty else { return nil }
        var parentheses = 0
        var braces = 0
        for index in start..<code.count {
            for character in code[index] {
                switch character {
                case "(", "[": parentheses += 1
                case ")", "]": parentheses -= 1
                case "{" where parentheses == 0 || braces > 0: braces += 1
                case "}" where braces > 0:
                    braces -= 1
                    if braces == 0 { return index }
                case "}" where parentheses == 0: return nil
                default: break
                }
            }
            let isNext = index + 1 < code.count && code[index + 1].has("func")
            if braces == 0 && parentheses == 0 && isNext { return nil }
        }
        return nil
    }
}
