import BylineClient
import DocumentSimulator
import Documents
import TestSupport
import Testing

/// Each writer's base revision is tracked, and no text is lost without a warning.
@Suite(.long) struct BaseTests {
    @Test(arguments: [Scenario.Act.close, .kill], [false, true])
    func `unsaved text is kept when its program ends`(end: Scenario.Act, isHeld: Bool) {
        let steps = (isHeld ? grace(.open) : []) + ada(.open, .type, end)
        #expect(play(.syncthing, [.neovim, .vim], steps).holder == (isHeld ? 1 : nil))
    }

    @Test(arguments: [Scenario.Program.nano, .vim], [false, true])
    func `a waiting window is told to reload, and its stale save is reported to both editors`(
        program: Scenario.Program, restarts: Bool
    ) {
        let result = play(
            .syncthing, [.vim, program], grace(.open), ada(.take, .open), grace(.wait),
            ada(.type, .save, .type, .save), restarts ? grace(.restartWatcher) : [], ada(.close),
            grace(.type, .saveAnyway))
        #expect(result.texts(of: 1).contains { $0.contains("Reload the file") })
        #expect(result.texts(of: 1).last?.contains("over the version that") == true)
        #expect(
            result.texts(of: 0).last?.contains("over your version") == true && result.forks == 2)
    }

    @Test func `a stale save under a colleague's lock is reported to the text's author`() {
        let cy = steps(2, [.open, .type, .save, .close], 25_000)
        let result = play(
            .syncthing, [.vim, .vim, .vim], ada(.open, .release), cy, grace(.open),
            ada(.type, .saveAnyway))
        #expect(result.texts(of: 2).contains { $0.contains("over your version") })
    }

    @Test(arguments: [Scenario.Program.nano, .vim])
    func `on SMB, a script's write is not reported as a stale save`(program: Scenario.Program) {
        let result = play(.smb, [program, .vim], ada(.open), grace(.sed), ada(.sed))
        #expect(!result.alerts[0].contains(.savedOverNewer(nil)))
    }

    @Test(arguments: [Scenario.Storage.syncthing, .smb])
    func `a reader's buffer stays stale when its server restarts`(storage: Scenario.Storage) {
        let steps = grace(.open) + ada(.open, .type, .save, .close) + grace(.restartServer)
        #expect(play(storage, [.vim, .neovim], steps).holder == nil)
        #expect(play(storage, [.vim, .neovim], steps, grace(.type)).holder == 1)
        #expect(play(.syncthing, [.vim, .neovim], steps, grace(.type, .saveAnyway)).forks == 2)
    }

    @Test func `an agent may not write a file that changed while it waited for the lock`() {
        let result = play(
            .nfs, [.vim, .vim], ada(.open), grace(.agentWaits), ada(.type, .save, .close),
            grace(.agentWrites))
        #expect(result.permissions == [.changed])
    }

    @Test(arguments: [Scenario.Program.vim, .libreOffice])
    func `Save As onto an article counts as a save, so a colleague's older copy is stale`(
        program: Scenario.Program
    ) {
        let result = play(.git, [program, .vim], ada(.saveAs, .close), grace(.open, .type))
        #expect(result.alerts.map { $0.map(\.event) } == [[], [.fileStale]])
    }

    @Test func `a save that git has discarded alarms nobody`() {
        let result = play(
            .git, [.vim, .vim], ada(.open, .type, .save, .close, .restore),
            grace(.open, .type, .save))
        #expect(result.alerts == [[], []] && result.forks == 0)
    }

    @Test func `repeated writes to a colleague's article raise alerts while they still go on`() {
        let saves = (0..<6).flatMap { _ in grace(.sed, after: 1_800) }
        #expect(play(.git, [.vim, .vim], ada(.open), saves).alerts.map(\.count) == [3, 3])
    }

    @Test
    func `saving just after the share reconnects does not make the editor's own window stale`() {
        var scenario = Scenario(
            .smb, [.libreOffice, .vim],
            [
                Step(1, .open, after: 8100), Step(1, .type, after: 100),
                Step(1, .home, after: 27100),
                Step(1, .home, after: 45600), Step(1, .save, after: 400),
            ])
        scenario.timing = 770_317
        #expect(DocumentRun(scenario).result.alerts == [[], []])
    }

    @Test func `on SMB, the lock is kept when a reported save does not match the file's size`() {
        let result = play(
            .smb, [.neovim, .vim], ada(.open, .type, .sed), ada(.writeOther, after: 400),
            grace(.open))
        #expect(result.holder == 0)
    }

    @Test func `on SMB, closing right after a colleague's write is no save`() {
        let result = play(
            .smb, [.neovim, .vim], grace(.open), ada(.open, .type), grace(.sed),
            ada(.close, after: 1_000))
        #expect(result.alerts[0] == [])
    }

    @Test func `an editor who gives her changed article away is warned`() {
        var scenario = Scenario(
            .git, [.nano, .nano],
            [
                Step(1, .take, after: 26_300), Step(1, .open, after: 100), Step(1, .type),
                Step(1, .give, after: 1_000), Step(0, .checkOut),
            ])
        scenario.timing = 771_422
        #expect(DocumentRun(scenario).result.alerts[1].map(\.event) == [.fileHeld])
    }

    @Test func `on SMB, a colleague's save from before Ada's claim at home is not Ada's`() {
        var scenario = Scenario(
            .smb, [.nano, .emacs],
            [
                Step(1, .open), Step(1, .agentWaits), Step(1, .lid, after: 1_000), Step(0, .open),
                Step(0, .home, after: 100), Step(1, .lid), Step(1, .type, after: 100),
                Step(1, .save, after: 400), Step(0, .home, after: 25_000),
            ])
        scenario.timing = 7_700_517
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        #expect(run.result.alerts[0].contains(.outdated(nil)))
    }
}
