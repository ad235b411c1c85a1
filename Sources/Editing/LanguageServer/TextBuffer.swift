internal import Documents

/// The text of an open document, with `\n` for every `\r\n`.
///
/// It is stored in chunks, so an edit copies one chunk and reads only the line counts and hashes of
/// the others.
struct TextBuffer: Sendable {
    private struct Chunk {
        let units: [UInt16]
        var lineBreaks = 0
        /// A polynomial hash, and the factor by which it shifts the hash of the text before it.
        var hash: UInt64 = 0
        var factor: UInt64 = 1

        init(_ slice: ArraySlice<UInt16>, otherBreak: UInt16) {
            units = Array(slice)
            for unit in slice {
                hash = hash &* hashBase &+ UInt64(unit) &+ 1
                factor = factor &* hashBase
                if unit == lineBreak || unit == otherBreak { lineBreaks += 1 }
            }
        }
    }

    private static let lineBreak: UInt16 = 10
    private static let hashBase: UInt64 = 0x9E37_79B9_7F4A_7C15

    /// Never empty.
    private var chunks: [Chunk] = []
    /// The carriage return if it ends a line, and otherwise the line feed again.
    private let otherBreak: UInt16
    /// Whether the text came with Windows line endings.
    let usesCRLF: Bool

    init(_ text: String, endsLinesAtCR: Bool = true) {
        let units = Self.normalized(text)
        usesCRLF = units.count < text.utf16.count
        otherBreak = endsLinesAtCR ? 13 : Self.lineBreak
        chunks = chunks(of: units)
    }

    /// Whether an editor ends a line at a lone carriage return, as the protocol demands.
    static func endsLinesAtCR(in editor: String?) -> Bool {
        !["neovim", "eglot", "emacs", "helix"].contains(
            where: (editor ?? "").lowercased().hasPrefix)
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
        let new = isEmptied ? [] : chunks(of: Array(units))
        chunks.replaceSubrange(start.chunk...end.chunk, with: new)
    }

    /// Ignores a final line break, because some editors add one.
    var id: TextID {
        let hash = chunks.reduce(0) { $0 &* $1.factor &+ $1.hash }
        let isEnded = chunks.last?.units.last == Self.lineBreak
        return TextID(isEnded ? hash &- UInt64(Self.lineBreak + 1) : hash &* Self.hashBase)
    }

    func contains(_ unit: UInt16) -> Bool { chunks.contains { $0.units.contains(unit) } }

    /// The text as a file would hold it.
    func utf8(withCRLF: Bool) -> [UInt8] {
        let bytes = String(decoding: chunks.flatMap(\.units), as: UTF16.self).utf8
        return withCRLF ? bytes.flatMap { $0 == 10 ? [13, 10] : [$0] } : Array(bytes)
    }

    private func isBreak(_ unit: UInt16) -> Bool { unit == Self.lineBreak || unit == otherBreak }

    private func locate(_ position: Position) -> (chunk: Int, offset: Int) {
        var chunk = 0
        var offset = 0
        var lines = position.line
        while chunk < chunks.count - 1, chunks[chunk].lineBreaks < lines {
            lines -= chunks[chunk].lineBreaks
            chunk += 1
        }
        var units = chunks[chunk].units
        while lines > 0 {
            guard let index = units[offset...].firstIndex(where: isBreak) else {
                return (chunk, units.count)
            }
            offset = index + 1
            lines = lines - 1
        }
        var remaining = max(position.character, 0)
        while true {
            let lineEnd =
                chunks[chunk].lineBreaks == 0
                ? nil : units[offset...].firstIndex(where: isBreak)
            let room = (lineEnd ?? units.count) - offset
            if remaining <= room || lineEnd != nil || chunk == chunks.count - 1 {
                return (chunk, offset + min(remaining, room))
            }
            chunk = chunk + 1
            offset = 0
            remaining = remaining - room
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
    private func chunks(of units: [UInt16]) -> [Chunk] {
        let count = units.count / LanguageServerLimits.chunkUnits + 1
        return (0..<count).map {
            Chunk(
                units[units.count * $0 / count..<units.count * ($0 + 1) / count],
                otherBreak: otherBreak)
        }
    }
}
