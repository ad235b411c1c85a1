import BylineClient
import Foundation
import TestSupport
import Testing

@testable import Folders

@Suite struct JudgementTests {
    @Test(
        arguments: [
            (WriteFacts(holder: .me, isByOwnProgram: true), .ownSave),
            (WriteFacts(holder: .me), .ownSave),
            (WriteFacts(holder: .me, isByOwnProgram: false), .overwrite),
            (WriteFacts(holder: .me, origin: .remote), .overwrite),
            (WriteFacts(holder: .me, origin: .remote, isByOwnProgram: true), .overwrite),
            (WriteFacts(holder: .me, isReported: true), .overwrite),
            (WriteFacts(holder: .me, origin: .remote, isLastRevision: true), .expected),
            (WriteFacts(holder: .me, isLateArrival: true), .expected),
            (WriteFacts(holder: .me, predatesHandover: true), .expected),
            (WriteFacts(holder: .me, origin: .remote, predatesHandover: true), .expected),
            (WriteFacts(holder: .me, origin: .local, predatesHandover: true), .ownSave),
            (WriteFacts(holder: .me, isByOwnProgram: false, predatesHandover: true), .overwrite),
            (WriteFacts(holder: .colleague), .overwrite),
            (WriteFacts(holder: .colleague, isByOwnProgram: true), .ownSave),
            (WriteFacts(holder: .colleague, origin: .remote), .expected),
            (WriteFacts(holder: .colleague, isLastRevision: true), .expected),
            (WriteFacts(holder: .colleague, isLateArrival: true), .expected),
            (WriteFacts(holder: .colleague, isReported: true), .expected),
            (WriteFacts(holder: .colleague, holderRecordsSaves: false), .expected),
            (WriteFacts(holder: .colleague, origin: .local, holderRecordsSaves: false), .overwrite),
            (WriteFacts(holder: .nobody), .expected),
            (WriteFacts(holder: .nobody, isByOwnProgram: true), .ownSave),
        ] as [(WriteFacts, WriteFacts.Verdict)])
    func `a write is classified by the available evidence`(
        facts: WriteFacts, verdict: WriteFacts.Verdict
    ) {
        #expect(facts.verdict == verdict)
    }

    /// A copy, with its times in seconds after the last save.
    struct Copy {
        let revision: String
        let modified, changed, now: Int
    }

    @Test(
        arguments: [
            (Copy(revision: "0123456789abcdef", modified: -5, changed: -5, now: 9), false),
            (Copy(revision: "older", modified: -60, changed: -50, now: 86_400), true),
            (Copy(revision: "unknown", modified: -60, changed: -50, now: 9), true),
            (Copy(revision: "older", modified: -60, changed: -50, now: 8 * 86_400), false),
            // An earlier save arrives late, with its original modification time or through git.
            (Copy(revision: "older", modified: -60, changed: 5, now: 86_400), true),
            (Copy(revision: "older", modified: 5, changed: 5, now: 60), true),
            // A revert, and other changes outside Byline.
            (Copy(revision: "older", modified: 5, changed: 5, now: 3_600), false),
            (Copy(revision: "unknown", modified: 5, changed: 5, now: 9), false),
            (Copy(revision: "unknown", modified: -60, changed: 5, now: 9), false),
        ])
    func `a copy is stale only while it may lack the last save`(copy: Copy, isStale: Bool) {
        let saved = Duration.seconds(1_000_000)
        let last = Revision(revision: "0123456789abcdef", by: .ada, at: Timestamp(since1970: saved))
        let missing = RevisionList(last: last, known: ["older", last.revision]).missingSave(
            from: copy.revision, modified: saved + .seconds(copy.modified),
            changed: saved + .seconds(copy.changed), now: saved + .seconds(copy.now))
        #expect(missing == (isStale ? last : nil))
    }
}
