import BylineClient
import Newsroom
import Testing

/// The client knows nothing of the core, and says the same words.
@Suite struct SharedVocabularyTests {
    private func says<Core: CaseIterable & RawRepresentable<String>>(
        _ core: Core.Type, _ words: [some RawRepresentable<String>]
    ) -> Bool {
        words.map(\.rawValue).sorted() == core.allCases.map(\.rawValue).sorted()
    }

    @Test func `each word of the core has its constant`() {
        #expect(says(LockView.Condition.self, [LockState.held, .orphaned, .unverified]))
        #expect(says(PeerStatus.self, [PresenceState.here, .quiet, .gone]))
        #expect(
            says(
                Newsroom.LossReason.self,
                [
                    BylineClient.LossReason.tie, .takenOver, .away, .unanswered, .outvoted,
                    .expired, .continued, .unwritten, .undone, .removed,
                ]))
        #expect(
            says(
                RefusalReason.self,
                [
                    RefusalWord.heldByOther, .pendingOther, .cutOff, .needsConfirmation,
                    .agentMustForce, .unsaved,
                ]))
        #expect(
            says(Changes.State.self, [ChangeState.unchanged, .saved, .possiblyUnsaved, .unsaved]))
        #expect(
            says(
                Decision.Rule.self,
                [
                    DecidingRule.unopposed, .takeover, .highestTerm, .established, .lowestStamp,
                    .lowestMember, .majority,
                ]))
        #expect(
            says(
                Newsroom.PastTenure.Way.self,
                [EndWord.released, .given, .takenOver, .lost, .succeeded, .unknown]))
        #expect(
            says(
                Newsroom.SessionPlacement.self,
                [BylineClient.Whereabouts.elsewhere, .here, .nowhere]))
    }

    @Test func `an article id that the client takes fits the core`() {
        #expect(Limits.articleBytes == NewsroomLimits.articleBytes)
    }
}
