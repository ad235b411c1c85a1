import BylineClient
import Testing

@testable import Documents

/// Checks the exact effects that the reducer returns for each observation.
@Suite struct ReducerTests {
    private let time = ClockReading(monotonic: .seconds(100), wall: .seconds(1_000))
    private let status = FileScan(.with(modified: .seconds(1), changed: .seconds(1)))
    private let records = Records(
        lock: nil, revisions: RevisionList(last: nil, known: []), arrived: nil)
    private let note = HandoverReport(from: .ada, changes: nil, note: "check the quotes")

    private let view = ArticleView.connected

    private var content: FileContent {
        var content = FileContent(digest: "0123456789abcdef")
        content.text = TextID(1)
        content.isComparable = true
        return content
    }

    private func held(since: Int64 = 1) -> LockAnswer {
        var lock = Lock(
            article: "a.md", state: .held, holder: .me, term: 1, token: UInt64(since),
            claim: "\(since)-bb",
            since: Timestamp(milliseconds: since), established: true)
        lock.handover = note
        lock.context = Lock.reporterContext
        return LockAnswer(.held, "", lock: lock)
    }

    /// A restarted language server is sent a changed text, and claims the article.
    private func restartedServer() -> Document {
        var document = Document("a.md", .init(.buffer, access: .always))
        let steps: [(Observation, [Effect])] = [
            (.buffer(.opened, BufferText(TextID(2)), status), [.read(isIdle: false)]),
            (.read(content), []),
            (.scan(Scan(view, status)), [.openSession, .send(.lookUp)]),
            (.lookedUp(records), []),
            (
                .session(.connected(hasArticle: false)),
                [.send(.claim(context: Lock.reporterContext, isExplicit: false))]
            ),
            (
                .answered(held()),
                [.alert(.note(note)), .send(.changes(.unsaved, cannotSave: false))]
            ),
            (.answered(LockAnswer(.reported, "", lock: nil)), []),
        ]
        for (observation, effects) in steps {
            #expect(document.reduce(observation, at: time) == effects)
        }
        return document
    }

    @Test func `opening an unsaved buffer claims the article and shows the last holder's note`() {
        #expect(restartedServer().claim.isHeld)
    }

    @Test func `a report of a save that the file does not confirm has no effect`() {
        var document = restartedServer()
        #expect(document.reduce(.buffer(.saved, BufferText(TextID(2)), status), at: time) == [])
        #expect(
            document.reduce(.session(.yield(to: .ada)), at: time) == [
                .keep(.buffer, .unsaved), .alert(.yielding(to: .ada)),
                .send(.changes(.unsaved, cannotSave: true)),
            ])
    }

    @Test func `a lost lock stays lost after a late event, until the editor holds it again`() {
        var document = restartedServer()
        var view = view
        #expect(
            document.reduce(.session(.lost(token: 1, cause: "taken")), at: time)
                == [.keep(.buffer, .unsaved), .alert(.lost(cause: "taken"))])
        for (since, isLost) in [(Int64(1), true), (5, false)] {
            view.lock = held(since: since).lock
            var scan = Scan(view, status)
            scan.hasNews = false
            let effects = document.reduce(.scan(scan), at: time)
            #expect(document.claim.isLost == isLost && effects.isEmpty == isLost)
        }
    }

    @Test(arguments: [false, true])
    func `an offline save is not dropped because of an outdated lock`(isSynced: Bool) {
        var document = Document("a.md", .init(.watcher, access: .always))
        var save = Save(revision: "ab", base: "cd", time: 990_000)
        save.isAnnounced = true
        var view = view
        view.isConnected = isSynced
        view.isHolderHere = true
        view.isHolderWatching = true
        view.lock = Lock(
            article: "a.md", state: .held, holder: .ada, term: 1, token: 1, claim: "1-aa",
            since: Timestamp(milliseconds: 1), established: true)
        _ = document.reduce(.recalled(save), at: time)
        #expect(document.reduce(.scan(Scan(view, nil)), at: time) == [])
        view.lock = nil
        #expect(document.reduce(.scan(Scan(view, nil)), at: time) == [.send(.lookUp)])
        #expect(document.reduce(.lookedUp(records), at: time) == [.openSession])
    }

    @Test(arguments: [false, true])
    func `a restarted watcher does not report an already merged conflict`(isMerged: Bool) {
        var document = Document("a.md", .init(.watcher, access: .always))
        var status = status
        status.conflictFiles = [ConflictFile(name: "a.sync-conflict.md", revision: "ab")]
        status.ownRevisions = ["ab"]
        status.mergedRevisions = isMerged ? ["ab"] : []
        let steps: [Observation] = [.scan(Scan(view, status)), .read(content), .lookedUp(records)]
        let effects = steps.flatMap { document.reduce($0, at: time) }
        #expect(
            effects.contains { if case .alert(.conflict) = $0 { true } else { false } } != isMerged)
    }

    @Test func `an agent may not write while the daemon is away`() {
        var document = Document("a.md", .init(.writer, access: .never))
        #expect(
            document.reduce(.writer(.asksToWrite(claim: "1-bb", revision: nil), status), at: time)
                == [.send(.lookUp)])
        #expect(
            document.reduce(.lookedUp(nil), at: time) == [
                .send(.check(claim: "1-bb", revision: nil))
            ])
        #expect(
            document.reduce(.checked(.current), at: time) == [.permit(.unconfirmed(.unverified))])
    }

    @Test func `a stopping watcher waits while LibreOffice is closing the document`() {
        var document = Document("a.md", .init(.watcher, access: .never))
        var scan = Scan(view, status)
        scan.programs = [ProgramStatus(id: 1, .libreOffice)]
        _ = document.reduce(.chose(.answer(held())), at: time)
        for marker in [ProgramStatus.Marker.own(isDirty: false, documentTime: nil), nil] {
            scan.programs[0].marker = marker
            _ = document.reduce(.scan(scan), at: time)
            #expect(document.isSettling == (marker == nil))
        }
    }
}
