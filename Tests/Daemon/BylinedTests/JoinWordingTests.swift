import Testing

@testable import Newsroom
@testable import NewsroomPeers
@testable import NewsroomValues
@testable import bylined

/// The messages for a joining machine that is refused.
@Suite struct JoinWordingTests {
    private func sentence(for refusal: Refusal, clockLead: Span? = nil) -> String {
        let rejection = JoinRejection(
            refusal: refusal, endpoint: Endpoint(host: "10.0.0.2", port: 7_947),
            clockLead: clockLead, since: Moment(milliseconds: 0))
        return JoinMessages.failure(.refused(refusal, rejection), after: .seconds(30))
    }

    @Test func `each refusal names the machine and the next step`() {
        let refusals = (1...9 as ClosedRange<UInt32>).compactMap(Refusal.init)
        #expect(refusals.count == 9 && Refusal(rawValue: 10) == nil)
        for refusal in refusals {
            let sentence = sentence(for: refusal)
            #expect(sentence.contains("the machine at 10.0.0.2") && sentence.contains("; "))
        }
    }

    @Test func `the message for an expired code mentions clock skew`() {
        let ahead = sentence(for: .inviteExpired, clockLead: .seconds(3 * 3_600))
        #expect(ahead.contains("The clock of that machine is 3 h ahead of this machine's"))
        let alike = sentence(for: .inviteExpired, clockLead: .seconds(-100))
        #expect(alike.contains("expired") && !alike.contains("clock"))
        #expect(!sentence(for: .inviteUsed, clockLead: .seconds(3 * 3_600)).contains("clock"))
    }
}
