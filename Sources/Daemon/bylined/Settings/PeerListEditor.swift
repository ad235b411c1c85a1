internal import BylineClient

/// Edits the `peer` list in the text of a settings file. The TOML library would drop comments and
/// reorder the settings, so this edits the text, and uses the library to verify the result.
struct PeerListEditor {
    /// An address, a comment, or an address with the comment that follows it on its line.
    private struct Row {
        var address: String?
        var literal: String?
        var comment: String?
    }

    private let path: String
    /// The text of the whole file.
    private(set) var text: String
    /// The list's addresses, in canonical form.
    private(set) var addresses: [String]

    init(_ text: String, at path: String) throws(Obstacle) {
        self.text = text
        self.path = path
        addresses = try Self.values(in: text, at: path)[Setting.peer] ?? []
    }

    /// Appends the `added` addresses that the list lacks, and deletes the `removed` ones. Both
    /// must be canonical.
    mutating func change(adding added: [String], removing removed: [String]) throws(Obstacle) {
        let new = added.filter { !addresses.contains($0) }
        let wanted = addresses.filter { !removed.contains($0) } + new
        guard wanted != addresses else { return }
        let edited = edited { rows in
            rows.filter { $0.address.map(removed.contains) != true }
                + new.map { Row(address: $0, literal: "\"\($0)\"") }
        }
        var expected = try Self.values(in: text, at: path)
        expected[Setting.peer] = wanted
        guard (try? Self.values(in: edited, at: path)) == expected else {
            throw Obstacle(
                "cannot change `peer` in \(path) without changing other settings; write it as "
                    + "`peer = [\"HOST:PORT\"]` on a line of its own, and try again")
        }
        text = edited
        addresses = wanted
    }

    private static func values(
        in text: String, at path: String
    ) throws(Obstacle) -> [String: [String]] {
        let entries = try SettingsFile(text, at: path).entries
        var values = Dictionary(uniqueKeysWithValues: entries.map { ($0.name, $0.values) })
        values[Setting.peer] = values[Setting.peer]?.map(PeerAddress.canonical)
        return values
    }

    private func edited(_ change: ([Row]) -> [Row]) -> String {
        let newline = text.contains("\r\n") ? "\r\n" : "\n"
        let key = /^[ \t]*(?:peer|"peer"|'peer')[ \t]*=[ \t]*/.anchorsMatchLineEndings()
        guard let start = text.firstMatch(of: key)?.range.upperBound else {
            let separator = text.last?.isNewline == false ? newline : ""
            let array = Self.array(change([]), newline: nil)
            return "\(text)\(separator)peer = \(array)\(newline)"
        }
        let (rows, end) = value(at: start)
        let isMultiline = text[start..<end].contains(where: \.isNewline)
        let array = Self.array(change(rows), newline: isMultiline ? newline : nil)
        var edited = text
        edited.replaceSubrange(start..<end, with: array)
        return edited
    }

    /// Returns the rows of the string or array that begins at `start`, and the index after it.
    private func value(at start: String.Index) -> (rows: [Row], end: String.Index) {
        let token = /"""(?s:.*?)"""|'''(?s:.*?)'''|"(?:[^"\\]|\\.)*"|'[^']*'|#.*|\]|\R/
        let isArray = text[start...].hasPrefix("[")
        var rows = [Row]()
        var remaining = addresses[...]
        var isAfterAddress = false
        for match in text[start...].matches(of: token) {
            let word = String(match.output)
            if word == "]" { return (rows, match.range.upperBound) }
            if word.allSatisfy(\.isNewline) {
                isAfterAddress = false
            } else if word.hasPrefix("#") {
                if !isAfterAddress { rows.append(Row()) }
                rows[rows.count - 1].comment = word
            } else {
                rows.append(Row(address: remaining.popFirst(), literal: word))
                guard isArray else { return (rows, match.range.upperBound) }
                isAfterAddress = true
            }
        }
        return (rows, text.endIndex)
    }

    /// Writes the rows as an array: on one line, or with `newline` on one line each.
    private static func array(_ rows: [Row], newline: String?) -> String {
        guard let newline else { return "[\(rows.compactMap(\.literal).joined(separator: ", "))]" }
        let lines = rows.map { row in
            let parts = [row.literal.map { $0 + "," }, row.comment].compactMap(\.self)
            return "    " + parts.joined(separator: "  ")
        }
        return (["["] + lines + ["]"]).joined(separator: newline)
    }
}
