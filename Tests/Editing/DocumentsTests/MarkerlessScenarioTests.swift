import BylineClient
import DocumentSimulator
import Documents
import TestSupport
import Testing

/// Ada and Grace use programs without a marker. A text is numbered when it is typed.
@Suite(.long) struct MarkerlessScenarioTests {
    private static let storages = [Scenario.Storage.nfs, .syncthing]
    private let programs = [Scenario.Program.unmarked, .unmarked]
    private let bothOpen = ada(.open) + grace(.open, after: 3_000)

    @Test(arguments: storages, [Scenario.Program.unmarked, .vim])
    func `a save from an old window alarms both, and the replaced text is kept`(
        storage: Scenario.Storage, adas: Scenario.Program
    ) {
        let result = play(
            storage, [adas, .unmarked], bothOpen, ada(.type, .save, .close),
            grace(.type, .saveAnyway))
        #expect(result.texts(of: 0).map { $0.contains("over your version") } == [true])
        #expect(result.texts(of: 1).map { $0.contains("lacks the changes") } == [true])
        #expect(result.versions[0].contains(1) && result.holder == nil)
    }

    @Test(arguments: storages)
    func `autosaves raise one alarm, and only their first and last texts stay`(
        storage: Scenario.Storage
    ) {
        let autosaves = steps(1, (0..<5).flatMap { _ in [.type, .saveAnyway] }, 25_000)
        let result = play(storage, programs, bothOpen, ada(.type, .save), autosaves)
        #expect(result.alerts.map(\.count) == [1, 1])
        #expect(result.versions == [[0, 1], [1, 2, 6]])
    }

    @Test(arguments: storages)
    func `a claim by hand advises a reload if the text is unread`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.take, .type, .save, .release), grace(.take))
        #expect(result.alerts[0] == [])
        #expect(result.texts(of: 1).map { $0.contains("saved") && $0.contains("reload") } == [true])
    }

    @Test(arguments: storages)
    func `a reload of the newer text prevents the alarm`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.type, .save), grace(.reload, .type, .saveAnyway))
        #expect(result.alerts == [[], []])
        #expect(result.versions == [[0, 1], [1, 2]])
    }

    @Test func `a merge with a text that only cuts is no overwrite`() {
        let result = play(
            .syncthing, [.vim, .vim], ada(.open, .revert, .saveAnyway, .close), ada(.home),
            grace(.open, .type, .saveAnyway, .close), ada(.open, .revert, .saveAnyway, .home),
            grace(.merge))
        #expect(result.versions[1].contains(3))
        #expect(!result.texts(of: 1).contains { $0.contains("lacks the changes") })
    }

    /// Returns how many alerts each editor gets while both machines have a search indexer.
    private func alerts(selfReloading: [Int] = [], _ parts: [Step]...) -> [Int] {
        var scenario = Scenario(.syncthing, programs, parts.flatMap(\.self))
        scenario.indexed = [0, 1]
        scenario.selfReloading = selfReloading
        let run = DocumentRun(scenario)
        #expect(run.violation?.text == nil)
        return run.result.alerts.map(\.count)
    }

    @Test(arguments: [Scenario.Act.type, .cut])
    func `an indexer does not hide that an old window lacks an addition or a cut`(
        edit: Scenario.Act
    ) {
        #expect(alerts(bothOpen, ada(edit, .save), grace(.type, .saveAnyway)) == [1, 1])
    }

    @Test(arguments: storages)
    func `a backup's late read costs the alarm, but not the text`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.type, .save), grace(.backUp, .type, .saveAnyway))
        #expect(result.alerts == [[], []])
        #expect(result.versions == [[0, 1], [1, 2]])
    }

    @Test func `a third machine that fetches the text late costs the alarm, but not the text`() {
        let result = play(
            .syncthing, programs + [.unmarked], bothOpen, steps(2, [.lid], 0), ada(.type, .save),
            steps(2, [.lid], 25_000), grace(.type, .saveAnyway))
        #expect(result.alerts == [[], [], []] && result.versions[0] == [0, 1])
    }

    @Test func `cutting the last of several new paragraphs alarms nobody`() {
        let paragraphs = ada(.open, .type, .save) + ada(.type, .save) + ada(.type, .save)
        #expect(alerts(paragraphs, grace(.open, .cut, .save)) == [0, 0])
        #expect(alerts(selfReloading: [1], bothOpen, paragraphs, grace(.cut, .save)) == [0, 0])
    }

    @Test(arguments: storages)
    func `deleting a colleague's query after opening it alarms nobody`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.type, .save), grace(.reload, .cut, .save))
        #expect(result.alerts == [[], []])
    }

    @Test(arguments: storages)
    func `an old window's save under a claim by hand alarms both once`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.cut, .save),
            grace(.take, .type, .saveAnyway, .type, .saveAnyway))
        #expect(result.texts(of: 0).map { $0.contains("over your version") } == [true])
        #expect(result.texts(of: 1).count { $0.contains("lacks the changes") } == 1)
        #expect(result.versions[1].isSuperset(of: [2, 3]))
    }

    /// The records name Ada's cut as the base of both texts, but Grace's was made from the one
    /// before.
    @Test func `no merge puts back what an old window's save under a claim by hand has restored`() {
        let result = play(
            .syncthing, [.vim, .unmarked], grace(.open), ada(.open, .cut, .save, .close),
            ada(.home), grace(.take, .type, .saveAnyway), grace(.release),
            ada(.open, .type, .save, .close), ada(.home), ada(.merge), grace(.merge))
        #expect(result.rivals.allSatisfy { $0.count == 1 })
    }

    @Test func `Ada is told if Grace saves her displaced window under a claim by hand`() {
        let result = play(
            .syncthing, [.vim, .unmarked], grace(.open, .take), grace(.home),
            grace(.type, .save, .release), ada(.take, .open, .type, .save, .close, .release),
            grace(.home), grace(.take), grace(.type, .saveAnyway), grace(.merge))
        #expect(result.texts(of: 0).contains { $0.contains("over your version") })
        #expect(!result.rivals[1].isEmpty, "no merge has closed the conflict")
    }

    @Test(arguments: storages)
    func `a restart of the watcher costs the alarm, but not the text`(storage: Scenario.Storage) {
        let result = play(
            storage, programs, bothOpen, ada(.type, .save),
            grace(.restartWatcher, .type, .saveAnyway))
        #expect(result.alerts == [[], []] && result.versions == [[0, 1], [2]])
    }

    @Test func `an editor who was away is told when she is back`() {
        let result = play(
            .nfs, programs, bothOpen, ada(.type, .save, .close, .power), grace(.type, .saveAnyway),
            ada(.power))
        #expect(result.alerts.map(\.count) == [1, 1])
    }

    @Test(arguments: [DocumentInvariant.freeSaveIsKept, .freeSaveIsQuiet])
    func `the checks notice a watcher that misses saves or reads`(bug: DocumentInvariant) {
        let steps = bothOpen + ada(.type, .type, .save) + grace(.reload, .typeOver, .save)
        let scenario = Scenario(.syncthing, programs, steps)
        #expect(DocumentRun(scenario).violation?.text == nil)
        #expect(DocumentRun(scenario, bug: bug).violation?.invariant == bug)
    }
}
