import BylineClient
import Testing

@testable import Documents

@Suite struct OpenConflictTests {
    private func text(_ revision: String, at time: Int64, in file: String? = nil)
        -> OpenConflict.Text
    {
        var text = OpenConflict.Text(
            revision, author: String(revision.prefix(1)), at: Timestamp(milliseconds: time))
        text.file = file
        return text
    }

    @Test(arguments: [false, true])
    func `a fork and its conflict file are one conflict, which ends with that file`(
        isForkFirst: Bool
    ) {
        let fork = [text("a1", at: 1), text("g1", at: 2)]
        let files = [text("a2", at: 4), text("g2", at: 3, in: "copy")]
        var conflict = OpenConflict(of: "a.md")
        for texts in isForkFirst ? [fork, files] : [files, fork] { conflict.add(texts) }
        #expect(conflict.texts == files)
        conflict.keepFiles { _ in false }
        conflict.add(fork)
        #expect(!conflict.isOpen)
    }

    @Test func `a resolved conflict returns only with a new text`() {
        var conflict = OpenConflict(of: "a.md")
        conflict.add([text("a1", at: 1), text("g1", at: 2, in: "copy")])
        conflict.resolve()
        conflict.add([text("a2", at: 3), text("g1", at: 2, in: "copy")])
        #expect(!conflict.isOpen)
        conflict.add([text("a2", at: 3), text("g2", at: 4)])
        #expect(conflict.texts.map(\.revision) == ["a2", "g2"])
    }
}
