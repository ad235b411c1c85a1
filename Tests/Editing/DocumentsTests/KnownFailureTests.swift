import DocumentSimulator
import TestSupport
import Testing

/// Seeds of `simulate documents` that still fail. Those of `conflictSeed` need `--conflicts`.
///
/// A change of the random draws turns a seed into another run, which then passes without a cure.
@Suite(.long) struct KnownFailureTests {
    /// Fails if the scenario violates another invariant, or none.
    private func expectViolation(of invariant: DocumentInvariant, in scenario: Scenario) {
        let violation = DocumentRun(scenario).violation
        withKnownIssue {
            #expect(violation?.text == nil)
        } matching: { _ in
            violation?.invariant == invariant
        }
    }

    /// They write one file on NFS despite a lock, in part 400 ms apart.
    @Test func `no text leaves an open conflict of three editors`() {
        expectViolation(of: .conflictStays, in: Scenario(variedSeed: 15_100_270))
    }

    /// `sed` writes 100 ms before nano closes the file, and counts as nano's save. The conflict
    /// file and its kept version stay.
    @Test func `a script's write removes no text from a conflict`() {
        expectViolation(of: .conflictStays, in: Scenario(variedSeed: 88_400_276))
    }

    /// The steps of the first seed raised no notice with real daemons, Syncthing and Vim. The last
    /// seed uses Emacs, and was not tried with real daemons.
    @Test(arguments: [816_200_054, 88_500_005, 917_300_004] as [UInt64])
    func `a merge is not followed by a notice of a fork`(seed: UInt64) {
        expectViolation(of: .noFalseAlarm, in: Scenario(conflictSeed: seed))
    }

    /// The real merge reads the file before it claims, and raises no alert.
    @Test func `a merge raises no alert about an unread text`() {
        expectViolation(of: .freeSaveIsQuiet, in: Scenario(conflictSeed: 270_107_123))
    }

    /// A colleague must take the article within a second of that write.
    @Test func `a script's write is not reported as a save`() {
        expectViolation(of: .savedIsTrue, in: Scenario(variedSeed: 275_415_518))
    }

    /// One editor runs the script, types and saves, 400 ms apart.
    @Test func `a save just after her own script's write is no overwrite`() {
        expectViolation(of: .freeSaveIsQuiet, in: Scenario(variedSeed: 917_200_250))
    }
}
