import Testing

@testable import Folders

@Suite struct DaemonAbsenceTests {
    /// Plays one pass a second, and returns the reports by their second.
    private func reports(away: Range<Int>..., open: Range<Int>) -> [Int: FolderWatcher.Contact] {
        var absence = DaemonAbsence()
        let start = ContinuousClock.now
        return (0..<200).reduce(into: [:]) { reports, second in
            reports[second] = absence.update(
                isAway: away.contains { $0.contains(second) },
                hasOpenDocument: open.contains(second), at: start + .seconds(second))
        }
    }

    @Test func `an editor is told once after 30 s, and again when the daemon returns`() {
        #expect(
            reports(away: 10..<100, open: 0..<200) == [0: .restored, 40: .missed, 100: .restored])
    }

    @Test func `a login and repeated restarts stay quiet`() {
        #expect(reports(away: 0..<20, 21..<50, 51..<80, open: 0..<200) == [20: .restored])
    }

    @Test func `without an open document, she is told when she opens one`() {
        #expect(reports(away: 0..<200, open: 120..<130) == [120: .missed])
    }
}
