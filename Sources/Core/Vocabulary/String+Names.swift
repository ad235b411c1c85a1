extension String {
    /// The name as it is read: with single, ordinary blanks between its words, and without the
    /// direction controls and zero-width spaces that pasting brings. Joiners stay, because Persian
    /// names and emoji need them.
    package var cleanedAsName: String {
        let marks: Set<UInt32> = [0x200B, 0x2060, 0xFEFF]
        let words = unicodeScalars.filter {
            !marks.contains($0.value) && !$0.properties.isBidiControl
        }
        .split { $0.properties.generalCategory == .spaceSeparator }
        var name = words.map { String($0) }.joined(separator: " ")[...]
        while name.first?.isWhitespace == true { name.removeFirst() }
        while name.last?.isWhitespace == true { name.removeLast() }
        return String(name)
    }
}
