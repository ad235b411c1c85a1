import BylineClient
import DocumentSimulator
import Documents
import TestSupport
import Testing

/// LibreOffice with the extension.
@Suite(.long) struct WindowTests {
    private static let storages = [Scenario.Storage.syncthing, .nfs, .smb]

    @Test(arguments: storages)
    func `opening a window without typing takes no lock`(storage: Scenario.Storage) {
        let result = play(storage, [.window, .window], ada(.open), grace(.open))
        #expect(result.holder == nil)
        #expect(result.windows.map { $0?.isReadOnly } == [storage != .syncthing, false])
    }

    @Test(arguments: storages)
    func `a take-over moves the unsaved text into the other window`(storage: Scenario.Storage) {
        let result = play(storage, [.window, .window], ada(.open, .type), grace(.open, .take))
        #expect(result.holder == 1 && result.windows.map { $0?.text } == [1, 1])
        #expect(result.windows.map { $0?.isReadOnly } == [true, false])
    }

    @Test(arguments: storages)
    func `a read-only window reloads the holder's saves, except on SMB`(storage: Scenario.Storage) {
        let result = play(storage, [.window, .window], grace(.open), ada(.open, .type, .save))
        #expect(
            result.windows[1]?.isReadOnly == true
                && result.windows[1]?.text == (storage == .smb ? 0 : 1))
    }

    @Test(arguments: storages)
    func `a holder's save raises no alert if her window reports it 8 seconds late`(
        storage: Scenario.Storage
    ) {
        var scenario = Scenario(storage, [.window, .window], ada(.open, .type, .save))
        scenario.windowReportDelay = .seconds(8)
        let result = DocumentRun(scenario).result
        #expect(result.alerts == [[], []] && result.holder == 0 && !result.isUnsaved)
    }

    @Test
    func `a holder's save raises an overwrite alert if her window reports it 20 seconds late`() {
        var scenario = Scenario(.nfs, [.window, .window], ada(.open, .type, .save))
        scenario.windowReportDelay = .seconds(20)
        #expect(DocumentRun(scenario).result.alerts.joined().contains { $0.event == .fileChanged })
    }

    @Test
    func `a script's write to a file with unsaved window changes is reported as an overwrite`() {
        let result = play(.nfs, [.window, .window], ada(.open, .type, .sed))
        #expect(result.texts(of: 0).contains { $0.contains("overwritten") })
    }

    @Test func `a changed window that has lost the lock neither saves nor reloads`() {
        let result = play(
            .syncthing, [.window, .window, .vim], ada(.open, .type, .lid), grace(.take, .open),
            ada(.lid), ada(.save))
        #expect(result.holder == 1 && result.windows.map { $0?.text } == [1, 0, nil])
        #expect(result.windows[0]?.isReadOnly == false)
    }
}
