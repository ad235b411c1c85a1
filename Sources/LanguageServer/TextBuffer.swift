/// The text of an open document, with `\n` for every line ending.
///
/// It is stored in chunks, so an edit copies one chunk and reads only the line counts of the
/// others.
struct TextBuffer: Sendable {
    private struct Chunk {
        let units: [UInt16]
        let lineBreaks: Int
        let sum: Int

        init(_ slice: ArraySlice<UInt16>) {
            var (lineBreaks, sum) = (0, 0)
            for unit in slice {
                sum += Int(unit)
                if unit == TextBuffer.lineBreak { lineBreaks += 1 }
            }
            (units, self.lineBreaks, self.sum) = (Array(slice), lineBreaks, sum)
        }
    }

    private static let lineBreak: UInt16 = 10

    /// Never empty.
    private var chunks: [Chunk]
    /// The sum of all code units, which tells most different texts apart without reading them.
    private var sum: Int
    /// Whether the text came with Windows line endings.
    let usesCRLF: Bool

    init(_ text: String) {
        let units = Self.normalized(text)
        usesCRLF = units.count < text.utf16.count
        chunks = Self.chunks(of: units)
        sum = chunks.reduce(0) { $0 + $1.sum }
    }

    /// Replaces a range. Positions beyond the end of a line or of the text mean that end.
    mutating func replace(_ range: TextRange, with text: String) {
        let start = locate(range.start)
        var end = locate(range.end)
        if end < start { end = start }
        let units =
            chunks[start.chunk].units[..<start.offset] + Self.normalized(text)
            + chunks[end.chunk].units[end.offset...]
        let isEmptied = units.isEmpty && chunks.count > end.chunk - start.chunk + 1
        let new = isEmptied ? [] : Self.chunks(of: Array(units))
        sum +=
            new.reduce(0) { $0 + $1.sum }
            - chunks[start.chunk...end.chunk].reduce(0) { $0 + $1.sum }
        chunks.replaceSubrange(start.chunk...end.chunk, with: new)
    }

    /// Returns whether both have the same text. A final line break is ignored, because some editors
    /// add one.
    func hasSameText(as other: TextBuffer) -> Bool {
        guard sum - finalBreak == other.sum - other.finalBreak else { return false }
        return withoutFinalBreak.elementsEqual(other.withoutFinalBreak)
    }

    /// The text as a file would hold it.
    func utf8(withCRLF: Bool) -> [UInt8] {
        let bytes = String(decoding: chunks.flatMap(\.units), as: UTF16.self).utf8
        return withCRLF ? bytes.flatMap { $0 == 10 ? [13, 10] : [$0] } : Array(bytes)
    }

    /// What a line break at the end adds to the sum.
    private var finalBreak: Int {
        chunks.last?.units.last == Self.lineBreak ? Int(Self.lineBreak) : 0
    }

    private var withoutFinalBreak: some Sequence<UInt16> {
        var parts = chunks.map { $0.units[...] }
        if finalBreak > 0 { parts[parts.count - 1].removeLast() }
        return parts.joined()
    }

    private func locate(_ position: Position) -> (chunk: Int, offset: Int) {
        var (chunk, offset, lines) = (0, 0, position.line)
        while chunk < chunks.count - 1, chunks[chunk].lineBreaks < lines {
            lines -= chunks[chunk].lineBreaks
            chunk += 1
        }
        var units = chunks[chunk].units
        while lines > 0 {
            guard let index = units[offset...].firstIndex(of: Self.lineBreak) else {
                return (chunk, units.count)
            }
            (offset, lines) = (index + 1, lines - 1)
        }
        var remaining = max(position.character, 0)
        while true {
            let lineEnd =
                chunks[chunk].lineBreaks == 0
                ? nil : units[offset...].firstIndex(of: Self.lineBreak)
            let room = (lineEnd ?? units.count) - offset
            if remaining <= room || lineEnd != nil || chunk == chunks.count - 1 {
                return (chunk, offset + min(remaining, room))
            }
            (chunk, offset, remaining) = (chunk + 1, 0, remaining - room)
            units = chunks[chunk].units
        }
    }

    private static func normalized(_ text: String) -> [UInt16] {
        var units: [UInt16] = []
        units.reserveCapacity(text.utf8.count)
        for unit in text.utf16 {
            if unit == lineBreak, units.last == 13 { units.removeLast() }
            units.append(unit)
        }
        return units
    }

    /// Splits text into chunks of equal size, so that typing does not leave tiny ones behind.
    private static func chunks(of units: [UInt16]) -> [Chunk] {
        let count = units.count / LanguageServerLimits.chunkUnits + 1
        return (0..<count).map {
            Chunk(units[units.count * $0 / count..<units.count * ($0 + 1) / count])
        }
    }
}
