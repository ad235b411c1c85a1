import DocumentSimulator
import TestSupport
import Testing

/// Scenarios that still violate D4. None of them loses a text.
@Suite(.long) struct KnownFalseAlarmTests {
    /// Fails if the scenario violates another invariant, or none.
    private func expectFalseAlarm(
        _ storage: Scenario.Storage, _ programs: [Scenario.Program], _ steps: [Step],
        isQuorum: Bool = false, timing: UInt64, saying text: String
    ) {
        var scenario = Scenario(storage, programs, steps)
        scenario.isQuorum = isQuorum
        scenario.timing = timing
        let violation = DocumentRun(scenario).violation
        withKnownIssue {
            #expect(violation?.text == nil)
        } matching: { _ in
            violation?.invariant == .noFalseAlarm && violation?.text.contains(text) == true
        }
    }

    @Test func `a colleague who opens a file that was just moved is not told of a deletion`() {
        let steps = [
            Step(1, .open, after: 15_100), Step(1, .move, after: 400), Step(0, .open, after: 3_000),
        ]
        expectFalseAlarm(
            .syncthing, [.vim, .libreOffice], steps, timing: 91_730_898, saying: "was deleted")
    }

    @Test func `a checkout just after closing Vim, under a colleague's lock, is no save`() {
        let steps = [
            Step(0, .agentClaims, after: 12_000), Step(1, .open, after: 100),
            Step(1, .close, after: 400), Step(1, .checkOut, after: 100),
        ]
        expectFalseAlarm(
            .git, [.emacs, .vim], steps, isQuorum: true, timing: 91_730_302, saying: "you saved")
    }

    @Test func `on SMB, closing Neovim just after a save without the lock repeats no alarm`() {
        let steps = [
            Step(0, .open, after: 400), Step(0, .type, after: 1_000), Step(2, .open, after: 12_000),
            Step(2, .type, after: 12_000), Step(2, .save, after: 1_000),
            Step(2, .typeOver, after: 1_000), Step(2, .close, after: 100),
        ]
        expectFalseAlarm(
            .smb, [.neovim, .vim, .neovim], steps, timing: 91_730_850, saying: "was overwritten")
    }

    @Test func `on SMB, a holder who was told of an overwrite is not warned again by her save`() {
        let steps = [
            Step(1, .open, after: 1_000), Step(1, .type, after: 1_000),
            Step(1, .save, after: 3_000),
            Step(0, .sed, after: 500), Step(1, .type, after: 1_000), Step(1, .save, after: 12_000),
        ]
        expectFalseAlarm(
            .smb, [.neovim, .emacs], steps, timing: 91_730_953, saying: "had changed since")
    }

    /// Grace has overwritten the file, but her notice names the text of Ada's script.
    @Test func `on a share, a write 200 ms after a colleague's save is not taken for hers`() {
        let steps = [
            Step(0, .agentClaims), Step(1, .open), Step(1, .type), Step(1, .saveAnyway, after: 400),
            Step(0, .sed, after: 200),
        ]
        expectFalseAlarm(.nfs, [.vim, .vim], steps, timing: 1, saying: "was overwritten")
    }

    @Test func `a save 100 ms before her agent's claim is no save under that agent's lock`() {
        let steps = [
            Step(1, .open), Step(1, .type, after: 1_000), Step(1, .release, after: 400),
            Step(1, .save, after: 100), Step(1, .agentWaits, after: 100),
        ]
        expectFalseAlarm(.git, [.window, .vim], steps, timing: 7_900_071, saying: "you saved")
    }

    /// Ada has taken the article at home. Her watcher returns before it knows of Grace's last save.
    @Test func `on a share, a colleague's save during her absence is not taken for hers`() {
        let steps = [
            Step(1, .open, after: 30_500), Step(0, .home, after: 3_000),
            Step(0, .take, after: 1_400), Step(1, .type, after: 3_000), Step(1, .save, after: 100),
            Step(1, .type, after: 3_000), Step(1, .save, after: 3_000),
            Step(1, .power, after: 4_000), Step(1, .power, after: 400),
        ]
        expectFalseAlarm(
            .nfs, [.neovim, .nano], steps, timing: 2, saying: "called a fork")
    }

    /// Ada's `sed` passes for a save from her LibreOffice window.
    @Test func `on SMB, her script's write after a colleague's save is no stale save`() {
        let steps = [
            Step(0, .open, after: 1_000), Step(1, .open, after: 100), Step(1, .type, after: 400),
            Step(1, .save, after: 100), Step(0, .sed, after: 3_000),
        ]
        expectFalseAlarm(
            .smb, [.libreOffice, .neovim], steps, timing: 15_100_427, saying: "had changed since")
    }
}
