import BylineClient
import DocumentSimulator
import TestSupport
import Testing

@testable import Documents

@Suite(.long) struct OpenConflictTests {
    private let now = Timestamp(milliseconds: 100)

    /// Makes a text whose author is the first letter of its revision.
    private func text(
        _ revision: String, at time: Int64, from lineage: String..., in file: String? = nil
    ) -> ConflictText {
        var text = ConflictText(
            revision, author: .colleague(name: String(revision.prefix(1))),
            at: Timestamp(milliseconds: time))
        text.file = file
        text.lineage = lineage.isEmpty ? nil : lineage
        return text
    }

    private func conflict(_ notes: [ConflictText]...) -> OpenConflict {
        var conflict = OpenConflict(of: "a.md")
        for texts in notes { conflict.add(texts) }
        return conflict
    }

    private func beside(_ text: ConflictText) -> ConflictText {
        var text = text
        text.isBesideFile = true
        return text
    }

    private var threeTexts: OpenConflict {
        conflict(
            [beside(text("a1", at: 3, from: "b")), text("g1", at: 1, from: "b", in: "one")],
            [beside(text("a1", at: 3, from: "b")), text("h1", at: 2, from: "b", in: "two")])
    }

    @Test func `discarding a conflict file leaves an overwritten text in the conflict`() {
        var conflict = conflict(
            [
                beside(text("a1", at: 3, from: "b")), text("g1", at: 1, from: "b", in: "one"),
                text("h1", at: 2, from: "b"),
            ])
        let view = ConflictView(conflict, revision: "a1", saves: [])
        conflict.apply(view.resolution(of: view.rivals[0], at: now), by: .thisEditor)
        #expect(ConflictView(conflict, revision: "a1", saves: []).rivals.map(\.key) == ["h1"])
    }

    @Test(arguments: [false, true])
    func `competing saves and their conflict file are one conflict, until it is deleted`(
        isForkFirst: Bool
    ) {
        let fork = [text("a1", at: 1), text("g1", at: 2)]
        let files = [beside(text("a2", at: 4)), text("g2", at: 3, in: "copy")]
        var conflict = isForkFirst ? conflict(fork, files) : conflict(files, fork)
        #expect(conflict.texts.map(\.key) == ["a2", "g2"])
        conflict.keepFiles { _ in false }
        conflict.add(fork)
        #expect(!conflict.isOpen)
    }

    @Test func `a resolved conflict reopens for a new rival text, but not for the resolved one`() {
        var conflict = conflict([text("a1", at: 1), text("g1", at: 2, in: "copy")])
        let view = ConflictView(conflict, revision: "a1", saves: [])
        conflict.apply(view.resolution(of: view.rivals[0], at: now), by: .colleague(name: "a"))
        conflict.add([text("a2", at: 3), text("g1", at: 2, in: "copy")])
        #expect(!conflict.isOpen)
        conflict.add([text("h1", at: 4), text("a1", at: 1, in: "another copy")])
        #expect(conflict.texts.map(\.key) == ["h1", "a1"])
    }

    @Test func `discarding one rival leaves the other, also if the file was saved again`() {
        var conflict = conflict(
            [text("a1", at: 1), text("g1", at: 2, from: "b")], [text("h1", at: 3, from: "b")])
        let discard = Resolution(
            article: "a.md", ended: ["g1"], continued: ["a2", "a1"], result: "a2", at: now,
            merged: nil)
        conflict.apply(discard, by: .colleague(name: "a"))
        #expect(ConflictView(conflict, revision: "a2", saves: []).rivals.map(\.key) == ["h1"])
        #expect(conflict.texts.last?.ancestors == ["a1"])
    }

    @Test func `a script's text stays listed if the holder saves before it runs again`() {
        let save = text("a2", at: 3, from: "a1")
        var conflict = conflict([text("a1", at: 1), text("g1", at: 2)], [save, text("g2", at: 4)])
        #expect(conflict.texts.map(\.key) == ["a2", "g1", "g2"])
        conflict.add([save, text("g3", at: 5)])
        #expect(conflict.texts.map(\.key) == ["a2", "g1", "g3"])
    }

    @Test func `both rivals of a file whose text is not listed are shown in turn`() {
        var conflict = conflict([text("a1", at: 1), text("g1", at: 2)])
        for rivals in [["a1", "g1"], ["g1"]] {
            let view = ConflictView(conflict, revision: "h1", saves: [])
            #expect(view.rivals.map(\.key) == rivals)
            guard let rival = view.rivals.first else { return }
            conflict.apply(view.resolution(of: rival, at: now), by: .colleague(name: "h"))
        }
        #expect(!conflict.isOpen)
    }

    @Test func `a conflict of three texts closes only after both rivals have been merged`() {
        var conflict = threeTexts
        let first = ConflictView(conflict, revision: "a1", saves: [])
        #expect(first.rivals.map(\.key) == ["g1", "h1"] && first.base(of: first.rivals[0]) == "b")
        conflict.apply(
            first.resolution(of: first.rivals[0], into: "m1", at: now), by: .colleague(name: "a"))
        // The daemon repeats its notice of the fork.
        conflict.add([text("a1", at: 3, from: "b"), text("g1", at: 1, from: "b")])
        let second = ConflictView(conflict, revision: "m1", saves: [])
        #expect(second.rivals.map(\.key) == ["h1"] && second.base(of: second.rivals[0]) == "b")
        conflict.apply(
            second.resolution(of: second.rivals[0], into: "m2", at: now), by: .colleague(name: "a"))
        #expect(!conflict.isOpen)
    }

    @Test
    func `deleting a conflict file removes from the conflict only a text known from it alone`() {
        var conflict = conflict(
            [text("a1", at: 1, from: "b"), text("g1", at: 2, from: "b")],
            [beside(text("g1", at: 2, from: "b")), text("h1", at: 1, from: "b", in: "copy")])
        conflict.keepFiles { _ in false }
        #expect(conflict.texts.map(\.key) == ["a1", "g1"])
    }

    @Test func `a conflict does not open if its resolution arrived first`() {
        let fork = [text("a1", at: 1, from: "b"), text("g1", at: 2, from: "b")]
        let view = ConflictView(conflict(fork), revision: "g1", saves: [])
        var late = conflict()
        late.apply(view.resolution(of: fork[0], into: "m", at: now), by: .colleague(name: "g"))
        late.add(fork)
        #expect(!late.isOpen)
    }

    @Test func `a colleague's merge does not resolve a later save that it did not include`() {
        let fork = [text("a1", at: 1, from: "b"), text("g1", at: 2, from: "b")]
        let view = ConflictView(conflict(fork), revision: "g1", saves: [])
        var own = conflict(fork, [text("a2", at: 3, from: "a1"), fork[1]])
        own.apply(view.resolution(of: fork[0], into: "m", at: now), by: .colleague(name: "g"))
        #expect(own.texts.map(\.key) == ["a2", "m"])
    }

    @Test func `two overwritten texts by one author both stay in the conflict`() {
        let conflict = conflict(
            [text("a1", at: 1, from: "b"), text("g1", at: 2, from: "b")],
            [text("a2", at: 3, from: "g1", "b"), text("g2", at: 4, from: "g1", "b")])
        #expect(
            ConflictView(conflict, revision: "g2", saves: []).rivals.map(\.key) == ["a1", "a2"])
        #expect(Set(conflict.neededRevisions).isSuperset(of: ["a1", "a2", "g1", "b"]))
    }

    @Test func `a conflict moves with its article to another directory and back`() {
        var old = threeTexts
        var new = OpenConflict(of: "Published/a.md")
        old.move(to: &new, from: "/in")
        #expect(!old.isOpen && new.texts.map(\.directory) == [nil, "/in", "/in"])
        new.move(to: &old, from: "/in/Published")
        #expect(!new.isOpen && old.texts.map(\.directory) == [nil, "/in", "/in"])
    }

    // MARK: In the simulated office

    @Test func `a colleague's text stays in the conflict after the holder saves over it`() {
        let result = play(
            .nfs, [.vim, .vim], grace(.open, .type, .save), ada(.open, .type, .saveAnyway, .close),
            grace(.type, .saveAnyway))
        #expect(result.rivals.map { $0.map(\.text) } == [[2], [2]])
        #expect(result.rivals[0].first?.label.hasPrefix("your version") == true)
        #expect(result.rivals[0].first?.base == 1)
    }

    @Test func `a colleague's overwrite stays in the conflict after a save under a claim by hand`()
    {
        let result = play(
            .nfs, [.unmarked, .unmarked], ada(.open, .take, .type, .save), grace(.open, after: 100),
            ada(.type, .save), grace(.type, .saveAnyway), ada(.type, .saveAnyway))
        let gracesText = 3
        #expect(result.rivals[0].map(\.text).contains(gracesText))
    }

    @Test(arguments: [Scenario.Storage.nfs, .syncthing])
    func `a restarted watcher does not take a colleague's overwrite for its editor's save`(
        storage: Scenario.Storage
    ) {
        let overwrite = ada(.open) + grace(.open, .type, .saveAnyway, .close)
        let before = play(storage, [.vim, .vim], overwrite)
        let after = play(storage, [.vim, .vim], overwrite, ada(.restartWatcher))
        #expect(after.rivals[0].map(\.label) == before.rivals[0].map(\.label))
        #expect(after.versions[0] == before.versions[0])
    }

    /// Grace's text arrives while Ada's nano is open.
    @Test func `after a restart of her watcher, a sync conflict names the right authors`() {
        let steps = [
            Step(1, .home, after: 100), Step(1, .sed, after: 3_000), Step(0, .open, after: 3_000),
            Step(1, .home, after: 400), Step(0, .restartWatcher, after: 12_000),
        ]
        var scenario = Scenario(.syncthing, [.nano, .window], steps)
        scenario.timing = 15_100_054
        #expect(DocumentRun(scenario).violation?.text == nil)
    }

    @Test func `an overwrite before the holder's first save names both texts`() {
        let result = play(.nfs, [.vim, .vim], grace(.open, .type), ada(.sed))
        #expect(result.rivals[1].first?.label.hasPrefix("the version that you had") == true)
    }

    @Test func `three editors who save while apart have two texts to resolve`() {
        let apart = (0..<3).flatMap { steps($0, [.home], 100) }
        let edits = (0..<3).flatMap { steps($0, [.open, .type, .save, .close], 25_000) }
        let result = play(.syncthing, [.vim, .vim, .vim], apart, edits, apart, ada(.pull))
        let texts = result.rivals.map { $0.map(\.text) }
        #expect(texts.prefix(2) == [[1, 2], [2, 1]], "an editor's own text comes first")
        #expect(Set(texts[2]) == [1, 2] && texts[2].count == 2)
        #expect(result.rivals.joined().allSatisfy { $0.base == 0 })
    }

    @Test func `a restart does not report earlier overwrites again`() {
        let overwrites = grace(.open, .type) + ada(.sed, .sed) + grace(.saveAnyway, .type)
        let before = play(.nfs, [.vim, .vim], overwrites)
        let after = play(.nfs, [.vim, .vim], overwrites, grace(.restartDaemon))
        let count = before.texts(of: 1).count { $0.contains("overwritten") }
        let countAfterRestart = after.texts(of: 1).count { $0.contains("overwritten") }
        #expect(count > 0 && countAfterRestart == count)
    }

    @Test func `notices that a restart repeats do not replace their author's latest text`() {
        let run = DocumentRun(Scenario(seed: 1_004_249_540))
        #expect(run.violation?.text == nil)
    }

    @Test func `an overwrite is still reported to the holder after a quick restart`() {
        let result = play(.syncthing, [.vim, .vim], ada(.open, .type, .upgradeDaemon), grace(.sed))
        #expect(result.texts(of: 0).contains { $0.contains("overwritten") })
    }
}
