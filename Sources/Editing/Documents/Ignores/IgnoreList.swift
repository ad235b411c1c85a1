internal import BylineClient
internal import FileFacts

/// Whether a file reaches other machines.
///
/// An unknown file is claimed and listed, because a missing lock can lose a text, whereas a
/// needless one only reveals a name. Its versions are restored outside the folder, because a text
/// that has been published cannot be recalled.
package enum SyncVerdict: Sendable {
    case carried, leftOut, unknown
}

/// The ignore rules of Syncthing or Nextcloud. The first rule that matches a path decides.
package struct IgnoreList: Sendable {
    private struct Rule {
        let pattern: IgnorePattern
        var verdict = SyncVerdict.leftOut
        var ignoresCase = false
    }

    /// The bytes that are read of a list and the files that it includes.
    package static let bytesLimit = 1 << 20
    /// The limit on the length of all patterns times that of a path, which bounds a match's time.
    private static let stepsLimit = 4_000_000

    private var rules: [Rule] = []
    private var length = 0

    /// Returns what the rules say of a path, which is relative to the list's root.
    package func verdict(on path: String) -> SyncVerdict {
        guard !rules.isEmpty else { return .carried }
        guard length * path.utf8.count <= Self.stepsLimit else { return .unknown }
        let path = path.normalFormC
        let exact = IgnorePattern.Subject(IgnorePattern.scalars(of: path, ignoringCase: false))
        lazy var lowered = IgnorePattern.Subject(
            IgnorePattern.scalars(of: path, ignoringCase: true))
        var positions = ([Int](), [Int]())
        var possible: Set<SyncVerdict> = []
        var decided = SyncVerdict.carried
        for rule in rules {
            let match = rule.pattern.match(rule.ignoresCase ? lowered : exact, &positions)
            if match == .possible { possible.insert(rule.verdict) }
            guard match == .certain else { continue }
            decided = rule.verdict
            break
        }
        return possible.isSubset(of: [decided]) ? decided : .unknown
    }

    /// Stands for a file that could not be read, and so may say anything.
    private mutating func addUnreadable() {
        rules.append(Rule(pattern: IgnorePattern(pieces: [.anything]), verdict: .unknown))
    }

    /// Splits a file into trimmed lines. A line that is not UTF-8 is marked as damaged.
    private static func lines(of bytes: [UInt8]) -> [(text: String, isDamaged: Bool)] {
        bytes.split(separator: UInt8(ascii: "\n")).map { line in
            let text = String(decoding: line, as: UTF8.self)
            return (text.trimmed, !text.utf8.elementsEqual(line))
        }
    }
}

// MARK: Syncthing

extension IgnoreList {
    private struct OpenFile {
        let path: String
        var lines: ArraySlice<(text: String, isDamaged: Bool)>
        /// The character that `#escape=` has chosen instead of the backslash.
        var escape: Unicode.Scalar?
    }

    /// Reads a `.stignore` with the files that it includes.
    ///
    /// - Parameter read: returns the first bytes of a file, or nil if it cannot be read.
    package init(stignore path: String, read: (_ path: String, _ limit: Int) -> [UInt8]?) {
        var room = Self.bytesLimit
        var files: [OpenFile] = []
        var seen: Set<[UInt8]> = []
        func open(_ path: String) -> Bool {
            guard let bytes = read(path, room + 1), bytes.count <= room else { return false }
            room -= bytes.count
            files.append(OpenFile(path: path, lines: Self.lines(of: bytes)[...]))
            return true
        }
        if !open(path) { addUnreadable() }
        while let last = files.indices.last {
            guard let (line, isDamaged) = files[last].lines.popFirst() else {
                files.removeLast()
                continue
            }
            let bytes = Array(line.utf8)
            guard !bytes.isEmpty, !bytes.starts(with: "//".utf8) else { continue }
            if let escape = line.between("#escape", "")?.trimmed.between("=", "")?.trimmed {
                files[last].escape = escape == "\\" ? nil : escape.unicodeScalars.first
                continue
            }
            guard seen.insert(bytes).inserted else { continue }
            if bytes.starts(with: "#include".utf8) {
                let including = files[last].path.utf8
                let directory = including.reversed().drop { $0 != UInt8(ascii: "/") }.reversed()
                let name = line.between("#include ", "")?.trimmed
                let isRead = name.map { open(String(decoding: directory, as: UTF8.self) + $0) }
                if isRead != true { addUnreadable() }
                continue
            }
            let isEscaped = files[last].escape.map { escape in
                line.unicodeScalars.contains { $0 == escape || $0 == "\\" }
            }
            add(syncthingLine: line, isDoubtful: isDamaged || isEscaped ?? false)
        }
    }

    private mutating func add(syncthingLine line: String, isDoubtful: Bool) {
        var text = line.utf8[...]
        var unused = ["!", "(?i)", "(?d)"]
        while let index = unused.firstIndex(where: { text.starts(with: $0.utf8) }) {
            text = text.dropFirst(unused.remove(at: index).utf8.count)
        }
        let ignoresCase = !unused.contains("(?i)")
        let pattern = IgnorePattern(String(decoding: text, as: UTF8.self), ignoresCase: ignoresCase)
        length += text.count
        rules.append(
            Rule(
                pattern: isDoubtful ? .unknown : pattern,
                verdict: unused.contains("!") ? .leftOut : .carried, ignoresCase: ignoresCase))
    }
}

// MARK: Nextcloud

extension IgnoreList {
    /// Reads the exclude lists that Nextcloud's client applies to a directory. A list that cannot
    /// be read is nil.
    package init(nextcloudLists lists: [[UInt8]?]) {
        for list in lists {
            guard let list, list.count <= Self.bytesLimit else {
                addUnreadable()
                continue
            }
            var isForOtherVersion = false
            for (line, isDamaged) in Self.lines(of: list) {
                let isSkipped = exchange(&isForOtherVersion, with: line.hasPrefix("#!version"))
                let text = line.between("]", "") ?? line
                guard !isSkipped, !line.hasPrefix("#"), !text.isEmpty, text != "*" else { continue }
                // The client compares paths that have no leading slash, so this matches nothing.
                guard !text.hasPrefix("/") else { continue }
                length += text.utf8.count
                rules.append(Rule(pattern: isDamaged ? .unknown : Self.nextcloudPattern(text)))
            }
        }
    }

    /// Only `*` and `?` are known to work as in Syncthing, so a pattern is doubtful from its first
    /// other special character on. The text before it still has to match, because the client's
    /// default list has such a line, which would otherwise make every file unknown.
    private static func nextcloudPattern(_ line: String) -> IgnorePattern {
        let scalars = Array((line.between("\\#", "").map { "#" + $0 } ?? line).unicodeScalars)
        let special = scalars.indices.first {
            #"\[{"#.unicodeScalars.contains(scalars[$0]) || scalars[$0...].starts(with: ["*", "*"])
        }
        let known = scalars[..<(special ?? scalars.count)]
        var pattern = IgnorePattern(String(String.UnicodeScalarView(known)), ignoresCase: false)
        if special != nil { pattern.add(nil) }
        if known.dropLast().contains("/") { pattern.isAnchored = true }
        return pattern
    }
}
