import BylineClient
import DocumentSimulator
import TestSupport
import Testing

@testable import Documents

/// On a share, a colleague's program replaces or deletes Ada's marker.
@Suite struct LostMarkerTests {
    private var status = ProgramStatus(id: 1, .nano)
    private var program: MarkedProgram?
    private var now = Duration.zero

    private mutating func open(_ kind: EditorProgram, tellsLocalChanges: Bool = true) {
        status = ProgramStatus(id: 1, kind)
        status.marker = .own(isDirty: true, documentTime: nil)
        status.tellsLocalChanges = tellsLocalChanges
        program = MarkedProgram(status, at: now)
    }

    /// Returns the state of the changes after five minutes; nil if the document counts as closed.
    private mutating func see(_ marker: ProgramStatus.Marker?, isDeletedHere: Bool = false)
        -> ChangeState?
    {
        status.marker = marker
        for isFirst in [true, false] {
            status.wasMarkerDeleted = isDeletedHere && isFirst
            now += .seconds(150)
            program?.update(status, at: .init(monotonic: now, wall: now), quietTime: .seconds(120))
        }
        return program?.closed == nil ? program?.changes(at: now) : nil
    }

    @Test(arguments: [EditorProgram.nano, .emacs])
    mutating func `another machine's deletion closes nothing, but the process's end does`(
        kind: EditorProgram
    ) {
        open(kind)
        #expect(see(nil) == .unsaved)
        status.isRunning = false
        #expect(see(nil) == nil)
    }

    @Test(arguments: [EditorProgram.nano, .emacs])
    mutating func `her own program's deletion closes the document`(kind: EditorProgram) {
        open(kind)
        #expect(see(nil, isDeletedHere: true) == nil)
        #expect(see(.other) == nil)
    }

    @Test mutating func `her nano closes the document by deleting the colleague's marker`() {
        open(.nano)
        #expect(see(.other) == .unsaved)
        #expect(see(nil, isDeletedHere: true) == nil)
    }

    @Test mutating func `on a local disk, only a replaced marker shows a colleague's program`() {
        open(.nano, tellsLocalChanges: false)
        #expect(see(.other) == .unsaved)
        #expect(see(nil, isDeletedHere: true) == .unsaved)
        open(.nano, tellsLocalChanges: false)
        #expect(see(nil, isDeletedHere: true) == nil)
    }

    @Test mutating func `Kate stays unsaved while it has its swap file open`() {
        open(.kate)
        status.hasFileOpen = true
        #expect(see(nil) == .unsaved)
        status.hasFileOpen = false
        #expect(see(nil) == nil)
    }

    @Test(.long, arguments: [Scenario.Program.nano, .vim], [Scenario.Storage.nfs, .smb])
    func `she keeps her lock, and her next save is hers`(
        kind: Scenario.Program, storage: Scenario.Storage
    ) {
        let work = ada(.open, .type) + grace(.peek, after: 3_000)
        let unsaved = play(storage, [kind, .nano], work)
        #expect(unsaved.holder == 0 && unsaved.isUnsaved)
        let closed = play(storage, [kind, .nano], work, ada(.save, .close))
        #expect(closed.holder == nil && closed.alerts == [[], []])
        #expect(storage == .smb || closed.versions[0].contains(1))
    }

    private static let theft =
        ada(.open, .type) + grace(.take, .open, .steal, .save, .close, .release)

    @Test(.long)
    func `her Emacs claims again after a theft, and a reverted buffer is current`() {
        let editing = play(.nfs, [.emacs, .emacs], Self.theft, ada(.reload, .type))
        #expect(editing.holder == 0 && editing.isUnsaved)
        let saved = play(.nfs, [.emacs, .emacs], Self.theft, ada(.reload, .type, .save))
        let before = play(.nfs, [.emacs, .emacs], Self.theft)
        #expect(saved.alerts == before.alerts && saved.rivals == [[], []])
    }

    @Test(.long)
    func `a save of her old buffer after a theft is reported`() {
        let before = play(.nfs, [.emacs, .emacs], Self.theft)
        let saved = play(.nfs, [.emacs, .emacs], Self.theft, ada(.saveAnyway))
        #expect(saved.alerts[1].count > before.alerts[1].count)
        #expect(saved.versions.contains { $0.contains(2) })
    }

    @Test(
        arguments: [
            (EditorProgram.emacs, true, nil, true), (.emacs, false, nil, false),
            (.emacs, true, "a colleague's save", false), (.nano, true, nil, false),
        ] as [(EditorProgram, Bool, String?, Bool)])
    func `a marker that is missing after a gap closes only a current Emacs`(
        kind: EditorProgram, hasGap: Bool, revision: String?, isClosed: Bool
    ) {
        var own = OpenPrograms()
        var status = ProgramStatus(id: 1, kind)
        status.tellsLocalChanges = true
        for second in [0, 1, 200] {
            status.marker = second == 0 ? .own(isDirty: true, documentTime: nil) : nil
            var scan = Scan(ArticleView(), FileScan(nil))
            scan.file?.activity.hasGap = hasGap && second == 1
            scan.programs = [status]
            let time = ClockReading(monotonic: .seconds(second), wall: .seconds(second))
            own.update(with: scan, known: (nil, revision), quietTime: .seconds(120), at: time)
        }
        #expect(own.programs.map { $0.closed != nil } == [isClosed])
    }

    @Test(.long, arguments: [Scenario.Program.emacs, .nano])
    func `both are told if she saves after a theft while her share was away`(kind: Scenario.Program)
    {
        let edit = kind == .emacs ? grace(.open, .steal) : grace(.peek, .open, .type)
        let theft = edit + grace(.save, .close, .release, after: 3_000)
        let work = ada(.open, .type) + grace(.take) + ada(.home) + theft + ada(.home)
        let programs = [kind, kind == .emacs ? .emacs : .vim]
        let before = play(.nfs, programs, work)
        let saved = play(.nfs, programs, work, ada(.saveAnyway))
        #expect(zip(saved.alerts, before.alerts).allSatisfy { $0.count > $1.count })
    }

    @Test(.long)
    func `a restarted watcher keeps the lock while Vim has its deleted swap file open`() {
        let work = ada(.open, .type) + grace(.peek, after: 3_000) + ada(.restartWatcher)
        let unsaved = play(.nfs, [.vim, .nano], work)
        #expect(unsaved.holder == 0 && unsaved.isUnsaved)
        let closed = play(.nfs, [.vim, .nano], work, ada(.save, .close))
        #expect(closed.holder == nil && closed.alerts == [[], []])
    }
}
