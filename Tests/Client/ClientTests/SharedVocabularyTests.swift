import BylineClient
import Newsroom
import Testing

/// The client does not depend on the core, but must use the same raw values.
@Suite struct SharedVocabularyTests {
    private func says<Core: CaseIterable & RawRepresentable<String>>(
        _ core: Core.Type, _ words: [some RawRepresentable<String>]
    ) -> Bool {
        words.map(\.rawValue).sorted() == core.allCases.map(\.rawValue).sorted()
    }

    @Test func `every enum case of the core has a client constant`() {
        #expect(says(LockView.Condition.self, [LockState.held, .orphaned, .unverified]))
        #expect(says(PeerStatus.self, [PresenceState.here, .quiet, .gone]))
        #expect(
            says(
                Newsroom.LossReason.self,
                [
                    BylineClient.LossReason.tie, .takenOver, .away, .unanswered, .outvoted,
                    .expired, .continued, .unwritten, .undone, .removed, .ended,
                ]))
        #expect(
            says(
                RefusalReason.self,
                [
                    RefusalWord.heldByOther, .pendingOther, .cutOff, .needsConfirmation,
                    .agentMustForce, .unsaved, .exclusive,
                ]))
        #expect(
            says(Changes.State.self, [ChangeState.unchanged, .saved, .possiblyUnsaved, .unsaved]))
        #expect(
            says(
                Decision.Rule.self,
                [
                    DecidingRule.unopposed, .takeover, .highestTerm, .established, .lowestStamp,
                    .lowestMember, .stayedConnected, .heldFirst, .outlasted, .majority,
                ]))
        #expect(
            says(
                Newsroom.PastTenure.Way.self,
                [
                    EndWord.released, .given, .takenOver, .lost, .succeeded, .departed, .expired,
                    .unknown,
                ]))
        #expect(
            says(
                Newsroom.SessionPlacement.self,
                [BylineClient.Whereabouts.elsewhere, .here, .nowhere]))
    }

    @Test func `the client and the core agree on an article id's size limit`() {
        #expect(Limits.articleBytes == NewsroomLimits.articleBytes)
    }
}
