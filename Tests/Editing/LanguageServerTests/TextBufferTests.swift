import Documents
import Newsroom
import TestSupport
import Testing

@testable import LanguageServer

@Suite struct TextBufferTests {
    /// The offset of a position in a plain array, as the protocol defines it.
    private func offset(of position: Position, in units: [UInt16]) -> Int {
        let lines = units.split(separator: 10, omittingEmptySubsequences: false)
        guard position.line < lines.count else { return units.count }
        return lines[position.line].startIndex + min(position.character, lines[position.line].count)
    }

    @Test(.long, arguments: 1...6)
    func `edits across chunks give the same text as in a plain array`(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        // Short lines, and lines that are longer than a chunk.
        let lineLength = seed % 2 == 0 ? 40 : 20_000
        func text(_ count: Int) -> String {
            String((0..<count).map { _ in random.next() % UInt64(lineLength) == 0 ? "\n" : "é" })
        }
        var units = Array(text(30_000).utf16)
        var buffer = TextBuffer(String(decoding: units, as: UTF16.self))
        for step in 0..<40 {
            let lines = units.count { $0 == 10 } + 2
            let ends = (0..<2).map { _ in
                Position(
                    line: .random(in: 0...lines, using: &random),
                    character: .random(in: 0...lineLength, using: &random))
            }.sorted()
            let range = TextRange(start: ends[0], end: step % 4 == 0 ? ends[1] : ends[0])
            let new = text([0, 1, 9_000][step % 3]) + (step % 3 == 0 ? "" : "\(step)")
            buffer.replace(range, with: new)
            let span = offset(of: range.start, in: units)..<offset(of: range.end, in: units)
            units.replaceSubrange(span, with: new.utf16)
            let expected = String(decoding: units, as: UTF16.self)
            #expect(buffer.utf8(withCRLF: false).elementsEqual(expected.utf8), "step \(step)")
            #expect(buffer.id == TextBuffer(expected).id)
        }
    }

    @Test func `line endings and a final line break do not make texts different`() {
        let buffer = TextBuffer("a\r\nb\r\n")
        #expect(buffer.usesCRLF && buffer.utf8(withCRLF: true) == Array("a\r\nb\r\n".utf8))
        #expect(buffer.id == TextBuffer("a\nb").id)
        #expect(buffer.id != TextBuffer("b\na\n").id)
        #expect(buffer.id != TextBuffer("a\nb\n\n").id)
        #expect(TextBuffer("").id == .empty && TextBuffer("\n").id == .empty)
    }

    @Test(arguments: [(true, "a\rXb\nc"), (false, "a\rb\nXc")])
    func `a lone carriage return ends a line only if the buffer is configured so`(
        ends: Bool, result: String
    ) {
        var buffer = TextBuffer("a\rb\nc", endsLinesAtCR: ends)
        let start = Position(line: 1, character: 0)
        buffer.replace(TextRange(start: start, end: start), with: "X")
        #expect(buffer.utf8(withCRLF: false) == Array(result.utf8))
    }

    @Test func `a negative position in a long line does not trap`() {
        var buffer = TextBuffer(String(repeating: "x", count: 20_000))
        let start = Position(line: -1, character: 15_000)
        let end = Position(line: 0, character: 0)
        buffer.replace(TextRange(start: start, end: end), with: "y")
        #expect(buffer.utf8(withCRLF: false).count == 20_001)
    }

    @Test func `everything can be deleted and typed again`() {
        var buffer = TextBuffer(String(repeating: "line\n", count: 10_000))
        let start = Position(line: -1, character: -1)
        let end = Position(line: .max, character: .max)
        buffer.replace(TextRange(start: start, end: end), with: "")
        buffer.replace(TextRange(start: end, end: end), with: "😀")
        #expect(buffer.utf8(withCRLF: false) == Array("😀".utf8))
    }

    @Test func `a lone carriage return ends a line in VS Code and in unknown editors`() {
        let editors = ["Neovim", "Eglot", "emacs-nox", "helix", "Visual Studio Code", nil]
        #expect(editors.filter(TextBuffer.endsLinesAtCR) == ["Visual Studio Code", nil])
    }
}
