import BylineClient
import DocumentSimulator
import TestSupport
import Testing

@testable import Documents

/// Ada and Grace use Vim and Syncthing. A text is numbered when it is typed; the first is 0.
@Suite(.long) struct MergeBaseTests {
    private func saves(_ count: Int, on machine: Int) -> [Step] {
        steps(machine, [.open] + (0..<count).flatMap { _ in [.type, .save] } + [.close], 25_000)
    }

    private func merges(_ result: DocumentRun.Result) -> [[[Int?]]] {
        result.rivals.map { $0.map { [$0.text, $0.base] } }
    }

    /// A daemon remembers 32 saves of an article.
    @Test(arguments: [2, 40])
    func `texts are merged from their last common save, however often each was saved`(count: Int) {
        let result = play(
            .syncthing, [.vim, .vim], saves(1, on: 0), ada(.home), saves(count, on: 0),
            saves(count, on: 1), ada(.home))
        #expect(merges(result) == [[[count + 1, 1]], [[count + 1, 1]]])
    }

    @Test func `a sentence that Ada added and then cut is part of the base`() {
        let result = play(
            .syncthing, [.vim, .vim], saves(1, on: 0), ada(.home),
            ada(.open, .revert, .save, .type, .save, .close), saves(1, on: 1), ada(.home))
        #expect(merges(result) == [[[2, 1]], [[2, 1]]])
    }

    @Test func `a save that restores the original text is the base of a later merge`() {
        let result = play(
            .syncthing, [.vim, .vim], saves(1, on: 0), grace(.open, .revert, .save, .close),
            ada(.home), saves(1, on: 0), saves(1, on: 1), ada(.home))
        #expect(merges(result) == [[[2, 0]], [[2, 0]]])
    }

    @Test func `the holder can merge a text that was saved without the lock`() {
        let result = play(
            .syncthing, [.vim, .vim], grace(.open), ada(.home), grace(.type, .save),
            saves(2, on: 0), ada(.home))
        #expect(merges(result) == [[[1, 0]], [[1, 0]]])
    }

    @Test func `after Grace saves her displaced text again, her rival is Ada's text`() {
        let result = play(
            .syncthing, [.vim, .vim], ada(.home), grace(.open, .type, .save), saves(1, on: 0),
            ada(.home), grace(.type, .saveAnyway))
        #expect(merges(result) == [[[2, 0]], [[2, 0]]])
    }

    @Test(arguments: [Scenario.Program.vim, .neovim])
    func `a save from a window that predates her own merge is a conflict`(program: Scenario.Program)
    {
        let result = play(
            .syncthing, [.vim, program], ada(.home), saves(1, on: 0), grace(.open, .type, .save),
            ada(.home), grace(.merge), grace(.type, .saveAnyway))
        #expect(result.texts(of: 1).last?.contains("over the version that you merged") == true)
        #expect(result.texts(of: 0).last?.contains("over your version") == true)
        #expect(merges(result)[1] == [[3, 2]])
    }

    @Test func `a conflict between programs without markers notifies only their two editors`() {
        let result = play(
            .syncthing, [.vim, .vim, .vim], ada(.home, .sed), grace(.sed), ada(.home))
        #expect(result.alerts.map { $0.map(\.event) } == [[.fileChanged], [.fileChanged], []])
    }

    // MARK: Sentences that were cut

    @Test func `no merge puts back a sentence that Ada has cut without a claim`() {
        let steps: [(String, Holder, String?)] = [
            ("a", .ada, nil), ("b", .ada, "a"), ("c", .ada, "a"), ("g", .me, "b"),
        ]
        let saves = steps.map { revision, author, base in
            var save = Revision(revision: revision, by: author, at: Timestamp(milliseconds: 0))
            save.base = base
            return save
        }
        var conflict = OpenConflict(of: "a.md")
        conflict.add(["c", "g"].map { ConflictText($0, among: saves) })
        for file in ["c", "g"] {
            let view = ConflictView(conflict, revision: file, saves: saves)
            #expect(view.rivals.map(view.base) == [nil])
        }
    }

    @Test(arguments: [false, true])
    func `no merge puts back a sentence that Grace has added and deleted again`(isRedone: Bool) {
        let steps: [(String, Holder, String?)] = [
            ("b", .ada, nil), ("a", .ada, "b"), ("g", .me, "b"), ("g+", .me, "g"), ("g", .me, "g+"),
            ("g+", .me, "g"),
        ]
        let saves = steps.map { revision, author, base in
            var save = Revision(revision: revision, by: author, at: Timestamp(milliseconds: 0))
            save.base = base
            return save
        }
        var conflict = OpenConflict(of: "a.md")
        conflict.add(["a", "g+"].map { ConflictText($0, among: Array(saves.prefix(4))) })
        let view = ConflictView(
            conflict, revision: "a", saves: Array(saves.prefix(isRedone ? 6 : 5)))
        #expect(view.rivals.map(view.base) == [isRedone ? "b" : nil])
    }

    @Test(arguments: [Scenario.Program.vim, .neovim], [false, true])
    func `no merge puts back an overwrite that Ada has reloaded and cut`(
        program: Scenario.Program, editsOn: Bool
    ) {
        let result = play(
            .nfs, [program, .vim], ada(.open, .type, .save),
            grace(.open, .type, .saveAnyway, .close),
            ada(.reload, .revert, .save), editsOn ? ada(.type, .save) : [])
        #expect(result.rivals.map { $0.map(\.base) } == [[nil], [nil]])
    }

    /// Seed 771284 of the conflicts.
    @Test func `no merge puts back a text that Grace has undone without the lock`() {
        let result = play(
            .syncthing, [.vim, .nano], ada(.open, .type, .save, .home),
            grace(.open, .type, .saveAnyway, .revert, .saveAnyway), ada(.home))
        #expect(result.rivals.joined().allSatisfy { $0.base == nil })
    }

    /// Ada's undo makes the first text the last revision, so Grace's undo is not recorded.
    /// If Ada also undoes her change at home, no text competes with Grace's.
    @Test(arguments: [false, true])
    func `no merge puts back a save that Grace has undone before she edited on`(undoesAtHome: Bool)
    {
        let undo: [Scenario.Act] = [.open, .type, .saveAnyway, .revert, .saveAnyway, .close]
        let atHome = undoesAtHome ? undo : [.open, .type, .saveAnyway, .close]
        let result = play(
            .syncthing, [.emacs, .vim], steps(0, undo, 25_000), ada(.home),
            steps(0, atHome, 25_000),
            grace(.open, .type, .saveAnyway), ada(.home, after: 3_000),
            grace(.revert, .saveAnyway), grace(.type, .saveAnyway))
        #expect(result.rivals.joined().isEmpty == undoesAtHome)
        #expect(DocumentRun(Scenario(conflictSeed: 771_267)).violation?.text == nil)
    }

    /// Ada's watcher never reads Grace's text, so it records the first text as the script's base.
    @Test func `no merge puts back an overwrite that Ada's script has replaced at once`() {
        var scenario = Scenario(
            .nfs, [.emacs, .emacs],
            [
                Step(0, .agentClaims), Step(1, .open), Step(1, .type), Step(1, .save, after: 400),
                Step(0, .sed, after: 500),
            ])
        scenario.timing = 6_100_267
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        #expect(merges(run.result) == [[[1, nil]], [[1, nil]]])
    }

    @Test func `no merge puts back a download that Ada's script has replaced at once`() {
        var scenario = Scenario(
            .syncthing, [.nano, .neovim],
            [
                Step(1, .power, after: 28_200), Step(0, .open, after: 37_600),
                Step(1, .power, after: 1_000), Step(1, .open, after: 12_000),
                Step(1, .type, after: 31_000), Step(1, .save, after: 4_000),
                Step(0, .kill, after: 3_000), Step(0, .sed, after: 1_000),
            ])
        scenario.timing = 10_200_593
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        #expect(merges(run.result)[0] == [[1, nil]])
    }

    /// Ada has undone her change at home, so Syncthing replaces her file without a conflict file.
    @Test func `no merge puts back Grace's text that Ada has edited after her own undo`() {
        let undone: [Scenario.Act] = [.open, .type, .saveAnyway, .revert, .saveAnyway]
        let result = play(
            .syncthing, [.libreOffice, .libreOffice], ada(.home),
            steps(1, undone + [.type, .saveAnyway, .close], 25_000),
            steps(0, undone + [.close, .home], 25_000), ada(.open, .type, .saveAnyway))
        #expect(merges(result)[0] == [[2, nil]])
    }

    @Test func `no merge puts back Ada's sentence after her undo gave the file's own text`() {
        let result = play(
            .syncthing, [.nano, .libreOffice], grace(.open, .revert, .saveAnyway), ada(.home),
            ada(.open, .revert, .type, .saveAnyway), grace(.revert, .saveAnyway, after: 2_000),
            ada(.home, .revert, .saveAnyway, after: 3_000))
        #expect(merges(result)[0] == [[2, nil]])
    }

    @Test func `no merge puts back a text that Ada has undone under a colleague's lock`() {
        #expect(DocumentRun(Scenario(conflictSeed: 10_500_161)).violation?.text == nil)
    }

    /// All three have saved apart. Grace merges Ada's text, and then saves her old window.
    @Test func `a third editor's conflict keeps a merge that its author has overwritten`() {
        let apart = [Step(0, .home, after: 22_000), Step(2, .home, after: 3_000)]
        let saves = [1, 2, 0].flatMap { steps($0, [.open, .type, .saveAnyway], 22_000) }
        let back = [Step(0, .home, after: 3_000), Step(2, .home, after: 3_000)]
        var scenario = Scenario(
            .syncthing, [.vim, .vim, .emacs],
            apart + saves + back + grace(.merge, .type, .saveAnyway))
        scenario.timing = 816_200_049
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        #expect(merges(run.result)[2].contains { $0.first == 4 })
    }

    /// The text 3 was saved twice, so the rival's known ancestors end there.
    @Test func `no merge puts back a cut text from a base beyond the known ancestors`() {
        #expect(DocumentRun(Scenario(conflictSeed: 10_100_052)).violation?.text == nil)
    }

    /// Grace's save is the last revision, but Syncthing has moved it into a conflict file.
    @Test func `a save that a restarted watcher finds has the base of Ada's program`() {
        var scenario = Scenario(
            .syncthing, [.libreOffice, .vim],
            [
                Step(0, .open, after: 8_000), Step(1, .open, after: 13_000), Step(1, .type),
                Step(0, .type, after: 12_000), Step(1, .save), Step(0, .save, after: 100),
                Step(0, .close, after: 400), Step(0, .take), Step(0, .open, after: 100),
                Step(0, .sed, after: 400), Step(0, .restartWatcher),
            ])
        scenario.timing = 7_700_227
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        #expect(merges(run.result)[0] == [[1, nil]])
    }

    /// Ada's stored save has a recorded revision, so her watcher drops it.
    @Test func `no merge puts back Grace's sentence that Ada has cut at home without the lock`() {
        let result = play(
            .syncthing, [.vim, .vim], saves(1, on: 0), grace(.open, .type, .save), ada(.home),
            grace(.type, .save, .close), ada(.open, .revert, .saveAnyway), ada(.home),
            grace(.open, .type, .saveAnyway, .type, .saveAnyway), grace(.revert, .saveAnyway))
        #expect(merges(result).allSatisfy { $0.contains([3, nil]) })
        #expect(DocumentRun(Scenario(conflictSeed: 7_400_272)).violation?.text == nil)
    }

    /// Grace's own text is the last revision, so the daemon takes her cut for a late report.
    @Test func `no merge puts back Ada's sentence that Grace has cut during a conflict`() {
        let result = play(
            .syncthing, [.vim, .vim], ada(.open), ada(.home), grace(.open, .type, .saveAnyway),
            ada(.type, .save, .type, .save, .close), ada(.home),
            grace(.reload, .revert, .saveAnyway), ada(.open, .type, .saveAnyway))
        #expect(merges(result)[0].contains([3, nil]))
    }

    // MARK: Records without stamps

    private func graph(_ lines: [String]..., merges: [Merge] = []) -> SaveGraph {
        SaveGraph(lines.reduce(into: Ancestry()) { $0.add(line: $1) }, merges: merges)
    }

    @Test func `the base is unknown if the records allow two texts for it`() {
        #expect(
            graph(["a3", "b", "a1", "b"], ["g1", "a1"]).commonBase(of: "a3", and: "g1") == nil)
        #expect(graph(["a3", "b", "a1", "b"], ["g1", "b"]).commonBase(of: "a3", and: "g1") == "b")
    }

    @Test func `a text that continues a merged text is merged from that text`() {
        let merge = Merge(result: "m", file: "a1", other: "g1")
        let graph = graph(["m", "a1", "b"], ["g2", "g1", "b"], merges: [merge])
        #expect(graph.commonBase(of: "m", and: "g2") == "g1")
    }

    @Test(arguments: ["a1", "a2"])
    func `a merge is remembered even if its result equals an earlier text`(result: String) {
        var conflict = OpenConflict(of: "a.md")
        var own = ConflictText("a2", author: .thisEditor)
        own.lineage = ["a1", "b"]
        conflict.add([own, ConflictText("g1", madeFrom: "b", among: [])])
        let view = ConflictView(conflict, revision: "a2", saves: [])
        let resolution = view.resolution(
            of: view.rivals[0], into: result, at: Timestamp(milliseconds: 0))
        #expect(resolution.merge == Merge(result: result, file: "a2", other: "g1"))
    }

    @Test func `the merge base is unknown if a missed save has the same hash as an earlier text`() {
        let steps: [(String, UInt64, String, UInt64?)] = [
            ("a1", 1, "b", nil), ("g1", 2, "a1", 1), ("a3", 3, "b", 2),
        ]
        let saves = steps.map { revision, stamp, base, baseStamp in
            var save = Revision(revision: revision, by: .ada, at: Timestamp(milliseconds: 0))
            save.stamp = stamp
            save.base = base
            save.baseStamp = baseStamp
            return save
        }
        #expect(SaveGraph(Ancestry(saves)).commonBase(of: "a3", and: "g1") == nil)
    }
}
