import BylineClient
import DocumentSimulator
import Documents
import TestSupport
import Testing

/// A file disappears from a copy while Ada holds it, and nothing shows who has moved it.
@Suite struct RenameTests {
    private static let newName = NewName(path: "b.md", article: "b.md")

    private func alertCount(finding newName: NewName?, isReleased: Bool) -> Int {
        var document = Document("a.md", .init(.watcher, access: .always))
        var held = ArticleView.connected
        held.isHolderHere = true
        held.isHolderWatching = true
        held.lock = Lock(
            article: "a.md", state: .held, holder: .ada, term: 1, token: 1, claim: "1-aa",
            since: Timestamp(milliseconds: 1), established: true)
        var content = FileContent(digest: "0123456789abcdef")
        content.metadata = .with(modified: .seconds(1), changed: .seconds(1))
        var count = 0
        // The file goes at second 0.
        for second in -3...5 {
            let view = isReleased && second > 0 ? .connected : held
            let scan = Scan(view, FileScan(second < 0 ? content.metadata : nil))
            let effects = document.take(scan, atSecond: second, reading: content, finding: newName)
            for case .alert in effects { count += 1 }
        }
        return count
    }

    @Test func `a rename is reported if the holder keeps the old name`() {
        #expect(alertCount(finding: Self.newName, isReleased: false) == 1)
    }

    @Test func `a rename is not reported if the holder releases the old name right after it`() {
        #expect(alertCount(finding: Self.newName, isReleased: true) == 0)
    }

    @Test(.long, arguments: [Scenario.Storage.nfs, .smb, .syncthing], [Scenario.Act.wait, .ask])
    func `the next in line is not warned of the holder's rename`(
        storage: Scenario.Storage, joining: Scenario.Act
    ) {
        for timing in UInt64(1)...5 {
            var scenario = Scenario(
                storage, [.vim, .vim], ada(.open) + grace(joining) + ada(.move, after: 6_000))
            scenario.timing = timing
            let run = DocumentRun(scenario)
            #expect(run.violation?.text == nil && run.result.alerts == [[], []], "\(timing)")
        }
    }

    @Test func `a deletion is reported even if the holder releases the article right after it`() {
        #expect(alertCount(finding: nil, isReleased: true) == 1)
    }
}
