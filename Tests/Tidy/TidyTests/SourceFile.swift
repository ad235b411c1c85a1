import Foundation

/// One text file of the repository, prepared for the rules.
struct SourceFile: Sendable {
    /// The path relative to the package, such as `Sources/Core/Redux/Store.swift`.
    let path: String
    /// The lines as written.
    let lines: [Substring]
    /// The text with comments and string literals blanked.
    let text: String
    /// The lines of `text`.
    let code: [Substring]
    /// The names in the code of a Swift file.
    let mentions: [Mentions.Mention]
    private let names: Set<String>

    init(path: String, text: String) {
        self.path = path
        lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        self.text = path.hasSuffix(".swift") ? CodeText.blanked(text) : text
        code = self.text.split(separator: "\n", omittingEmptySubsequences: false)
        mentions = path.hasSuffix(".swift") ? Mentions(in: self.text).all : []
        names = Set(mentions.map(\.name))
    }

    /// Whether this is a Swift file that is not generated.
    var isSwift: Bool { path.hasSuffix(".swift") && !path.hasSuffix(".pb.swift") }

    /// The target that it belongs to, such as `Redux`.
    var target: String? {
        let parts = path.split(separator: "/")
        // Targets lie in groups, except the one that is a group by itself.
        let depth = path.hasPrefix("Sources/Web/") ? 1 : 2
        return parts.count > depth + 1 ? String(parts[depth]) : nil
    }

    /// Whether it belongs to the simulators, which follow the rules for sources.
    var isSimulator: Bool {
        ["Simulator", "DocumentSimulator", "simulate"].contains {
            path.hasPrefix("Tests/Simulation/\($0)/")
        }
    }

    var isSource: Bool { path.hasPrefix("Sources/") || isSimulator }
    var isTest: Bool { path.hasPrefix("Tests/") && !isSimulator }

    /// A fast check of whether the code may contain `word`, a name with optional punctuation,
    /// before each line is searched.
    func mayHave(_ word: String) -> Bool {
        word.split { !$0.isNamePart }.allSatisfy { names.contains(String($0)) }
    }

    /// Whether the file belongs to a target of the pure core.
    var isPure: Bool { isSource && target.flatMap { Arrows.pure[$0] } != nil }

    /// Whether the file must be deterministic: the pure core, and the simulator, in which a seed
    /// determines the run.
    var isDeterministic: Bool { isPure || isSource && target?.hasSuffix("Simulator") == true }

    /// Whether a line gives a reason why the order does not matter, in it or in the next one.
    func hasOrderFreeComment(_ index: Int) -> Bool {
        guard let mark = lines[index].range(of: "// order-free:") else { return false }
        return lines[index][mark.upperBound...].contains { $0.isLetter }
    }

    /// A finding on line `index`, counted from 0.
    func finding(_ index: Int, _ problem: String, instead: String) -> Finding {
        Finding(path: path, line: index + 1, problem: problem, instead: instead)
    }
}

/// A violation of a rule: its location, the problem and the remedy.
struct Finding: CustomStringConvertible, Equatable {
    let path: String
    let line: Int
    let problem: String
    let instead: String

    var description: String { "\(path):\(line): \(problem); \(instead)" }
}

extension Substring {
    /// Whether `word` occurs as a whole word, not as part of a longer name.
    func has(_ word: String) -> Bool {
        var rest = self[...]
        while let found = rest.range(of: word) {
            let before = found.lowerBound > startIndex ? self[index(before: found.lowerBound)] : " "
            let after = found.upperBound < endIndex ? self[found.upperBound] : " "
            let startsApart = !(word.first?.isNamePart == true && before.isNamePart)
            let endsApart = !(word.last?.isNamePart == true && after.isNamePart)
            if startsApart && endsApart { return true }
            rest = self[found.upperBound...]
        }
        return false
    }

    var trimmed: String { trimmingCharacters(in: .whitespaces) }
}

extension Character {
    var isNamePart: Bool { isLetter || isNumber || self == "_" }
}
