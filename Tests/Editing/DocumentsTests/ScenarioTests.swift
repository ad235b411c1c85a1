import BylineClient
import DocumentSimulator
import Documents
import Foundation
import TestSupport
import Testing

/// Ordinary work in the simulated office. Every scenario also passes the checks of D1 to D11.
@Suite(.long) struct ScenarioTests {
    @Test(arguments: Scenario.Storage.allCases, Scenario.Program.allCases)
    func `editors who take turns are never alarmed`(
        storage: Scenario.Storage, program: Scenario.Program
    ) {
        let result = play(
            storage, [program, program], ada(.open, .type, .save, .type, .save, .close, .pull),
            grace(.pull, .open, .type, .save, .close))
        #expect(result.alerts == [[], []] && result.holder == nil && result.forks == 0)
    }

    @Test func `an unsaved buffer keeps its lock while its window reloads, and no longer`() {
        let work = ada(.open, .type, .reloadWindow) + [Step(1, .open, after: 1_500)]
        let reloaded = play(.nfs, [.neovim, .vim], work)
        #expect(reloaded.holder == 0 && reloaded.isUnsaved && reloaded.alerts[0] == [])
        let closed = play(.nfs, [.neovim, .vim], ada(.open, .type, .reloadWindow, .save, .close))
        #expect(closed.holder == nil && closed.alerts == [[], []])
    }

    // MARK: "Saved", and permission to write

    @Test(arguments: [Scenario.Storage.syncthing, .smb])
    func `writing a buffer to another file does not save the article`(storage: Scenario.Storage) {
        let result = play(storage, [.neovim, .vim], ada(.open, .type, .writeOther))
        #expect(result.holder == 0 && result.isUnsaved)
    }

    @Test(arguments: [Scenario.Storage.syncthing, .nfs, .smb])
    func `running sed on a file with an unsaved buffer is an overwrite`(storage: Scenario.Storage) {
        let result = play(storage, [.neovim, .vim], ada(.open, .type, .sed))
        #expect(
            result.isUnsaved
                && result.texts(of: 0).contains { $0.contains("overwritten outside your editor") })
    }

    @Test(arguments: [Scenario.Storage.git, .smb])
    func `an agent must read again after its editor has saved`(storage: Scenario.Storage) {
        let result = play(
            storage, [.neovim, .vim],
            ada(.agentClaims, .agentWrites, .open, .type, .save, .agentWrites))
        #expect(result.permissions == [.granted, .granted, .changed])
        #expect(result.texts(of: 0).contains { $0.contains("held by your agent") })
    }

    @Test func `a program that is reopened at once is warned again of an agent's lock`() {
        let reopening = ada(.close) + ada(.open, .type, after: 100)
        let result = play(.syncthing, [.vim, .vim], ada(.agentClaims, .open), reopening)
        #expect(result.texts(of: 0).count { $0.contains("your agent Scribe holds") } == 2)
    }

    @Test func `an agent's write is no overwrite of its editor's open document`() {
        let result = play(.smb, [.libreOffice, .vim], ada(.agentClaims, .open, .agentWrites))
        #expect(result.alerts[0].map(\.event) == [.fileHeld])
    }

    @Test func `a document that is open in Word is refused to an agent, and a person is warned`() {
        let result = play(
            .nfs, [.vim, .vim], ada(.word, .agentClaims, .agentWrites, .agentReleases, .open))
        #expect(result.permissions.count == 2 && !result.permissions.contains(.granted))
        #expect(result.texts(of: 0).map { $0.contains("may be open outside Byline") } == [true])
    }

    // MARK: Text that leaves an article

    @Test(arguments: [Scenario.Program.vim, .nano, .neovim])
    func `an offline save and its conflict file are reported after a reboot`(
        program: Scenario.Program
    ) {
        let result = play(
            .syncthing, [program, .vim], grace(.open, .type), ada(.home), grace(.save, .close),
            ada(.open, .type, .save, .close, .power), ada(.power, .home))
        #expect(result.forks == 2)
        #expect(result.texts(of: 0).contains { $0.contains("you saved story.md without its lock") })
        #expect(result.texts(of: 1).contains { $0.contains(".md beside it has your version") })
    }

    @Test(
        arguments: [Scenario.Storage.syncthing, .nfs, .smb],
        [Scenario.Program.libreOffice, .vim, .neovim])
    func `a save under the old name of a moved file is reported, and nobody is blamed`(
        storage: Scenario.Storage, program: Scenario.Program
    ) {
        let result = play(storage, [program, .vim], ada(.open, .type, .move), ada(.save))
        #expect(result.alerts == [[.savedUnderOldName(movedTo: "published.md")], []])
    }

    @Test func `an editor who has released by hand learns that a colleague has her open article`() {
        let result = play(.nfs, [.nano, .vim], ada(.open, .type, .release), grace(.open))
        #expect(result.holder == 1 && result.alerts[0].map(\.event) == [.fileHeld])
    }

    @Test(arguments: [Scenario.Storage.syncthing, .git])
    func `an offline write by a program without a marker is reported to both editors`(
        storage: Scenario.Storage
    ) {
        let result = play(storage, [.vim, .vim], grace(.open), ada(.home), ada(.sed), ada(.home))
        #expect(result.texts(of: 0).contains { $0.contains("you saved story.md without its lock") })
        #expect(result.alerts[1].map(\.event) == [.fileChanged])
    }

    @Test func `checking out another git branch does not make a stale copy current`() {
        let result = play(
            .git, [.vim, .vim], ada(.open, .type, .save, .close), grace(.checkOut),
            grace(.open, .type, .save))
        #expect(result.alerts[1].first?.event == .fileStale && result.forks == 2)
    }

    // MARK: False alarms

    @Test(arguments: [Scenario.Program.vim, .emacs, .neovim], [100, 1_000])
    func `a formatter that rewrites the file right after the holder's save raises no alert`(
        program: Scenario.Program, delay: Int
    ) {
        let result = play(
            .syncthing, [program, .vim], ada(.open, .type, .save), ada(.sed, after: delay))
        #expect(result.alerts == [[], []] && !result.isUnsaved)
    }

    @Test func `a colleague's checkout and pull alarm nobody`() {
        let result = play(
            .git, [.vim, .vim, .vim], steps(2, [.sed, .pull], 1_000), ada(.open, .type),
            grace(.checkOut), grace(.pull))
        #expect(result.alerts == [[], [], []] && result.holder == 0)
    }

    @Test func `a change in a colleague's copy is attributed to the machine, not the person`() {
        let result = play(.git, [.vim, .vim], ada(.open), grace(.sed))
        #expect(
            result.texts(of: 0).map {
                $0.hasPrefix("the copy of story.md on host-1 was overwritten")
            } == [true])
    }

    @Test(arguments: [Scenario.Program.vim, .neovim], [0, 1])
    func `copying a template over an article causes no warning and no conflict`(
        program: Scenario.Program, copier: Int
    ) {
        let result = play(
            .syncthing, [program, program], ada(.open, .type, .save, .close),
            steps(copier, [.template], 25_000),
            grace(.open, .type, .save, .close))
        #expect(result.alerts == [[], []] && result.forks == 0)
    }

    // MARK: Ghost locks

    @Test func `a shutdown right after LibreOffice has quit leaves no unsaved lock`() {
        let result = play(
            .syncthing, [.libreOffice, .vim], ada(.open, .type, .save, .close),
            ada(.power, after: 500))
        #expect(result.holder == nil)
    }

    @Test(arguments: [Scenario.Storage.syncthing, .nfs, .smb])
    func `a reader does not take the lock when its holder closes`(storage: Scenario.Storage) {
        #expect(play(storage, [.vim, .vim], ada(.open), grace(.open), ada(.close)).holder == nil)
    }

    @Test(arguments: [Scenario.Program.vim, .libreOffice, .neovim, .window], [false, true])
    func `closing a document ends a lock from a colleague, unless it is reserved`(
        program: Scenario.Program, isReserved: Bool
    ) {
        let result = play(
            .syncthing, [program, .vim], grace(.open, .give, .close),
            isReserved ? ada(.reserve) : [], ada(.open, .close))
        #expect(result.holder == (isReserved ? 0 : nil))
    }

    @Test func `closing an outdated buffer after a take-over keeps the lock`() {
        let work = ada(.open) + grace(.open, .type, .save) + ada(.take, .close)
        #expect(play(.nfs, [.neovim, .vim], work).holder == 0)
        #expect(play(.nfs, [.neovim, .vim], work, ada(.open, .close)).holder == nil)
    }

    @Test func `a reader takes the free lock by starting to type`() {
        #expect(
            play(.nfs, [.vim, .vim], ada(.open), grace(.open), ada(.close), grace(.type)).holder
                == 1)
    }

    @Test(arguments: [false, true])
    func `after a take-over, LibreOffice saves again unless the file has changed`(hasChanged: Bool)
    {
        let work = hasChanged ? grace(.open, .type, .save, .close) : grace(.release)
        let result = play(.syncthing, [.libreOffice, .vim], ada(.open, .type), grace(.take), work)
        #expect(result.isBlocked[0] == hasChanged && result.holder == (hasChanged ? nil : 0))
        #expect(result.alerts[0].contains(.saveBlocked) == hasChanged)
    }

    // MARK: The simulator itself

    @Test func `the simulated programs make the file events that the real ones made`() throws {
        let work: [Scenario.Act] = [.open, .type, .save, .close]
        func events(_ storage: Scenario.Storage, _ program: Scenario.Program, _ parts: [Step]...)
            -> [String]
        {
            DocumentRun(Scenario(storage, [program, .vim], parts.flatMap(\.self))).result.fileEvents
        }
        var simulated = Scenario.Program.allCases.filter { $0 != .window && $0 != .unmarked }.map {
            ($0.rawValue, events(.git, $0, steps(0, work, 1)))
        }
        simulated += [
            ("sed", events(.git, .vim, ada(.sed))),
            ("git", events(.git, .vim, grace(.sed, .pull), ada(.pull))),
            ("syncthing", events(.syncthing, .vim, grace(.sed))),
            (
                "syncthing conflict",
                Array(
                    events(.syncthing, .vim, ada(.home, .sed), grace(.sed), ada(.home)).dropFirst(3)
                )
            ),
        ]
        let text = simulated.map { (["# " + $0] + $1).joined(separator: "\n") + "\n" }.joined()
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(
            path: "file-events.txt")
        let recorded = try String(contentsOf: file, encoding: .utf8)
        #expect(text.replacing(/conflict-[-\w]+/, with: "conflict-N") == recorded)
    }

    @Test func `a seed always gives the same run`() {
        func trace() -> [String] {
            var lines: [String] = []
            _ = DocumentRun(Scenario(seed: 4)) { lines.append($0) }
            return lines
        }
        #expect(trace() == trace() && trace().count > 20)
    }

    @Test func `shrinking a failing scenario leaves only the steps that cause the failure`() {
        let steps = ada(.open, .type, .save) + grace(.open, .close, .checkOut) + ada(.close)
        let shortest = DocumentRun.shrink(Scenario(.git, [.vim, .vim], steps), bug: .noFalseAlarm)
        #expect(shortest.steps.map(\.act) == [.open, .checkOut])
    }

    @Test func `a script's text stays in the conflict when it runs again after a save`() {
        #expect(DocumentRun(Scenario(seed: 54_263_995)).violation?.text == nil)
    }

    @Test func `a write just after a recorded save is based on that save`() {
        #expect(DocumentRun(Scenario(seed: 91_710_402)).violation?.text == nil)
    }

    @Test func `a save just before a colleague's claim is reported as the conflict that it is`() {
        let run = DocumentRun(Scenario(seed: 54_264_090))
        #expect(run.violation?.text == nil)
        #expect(run.result.texts(of: 0).contains { $0.contains("but it is held by") })
    }
}
