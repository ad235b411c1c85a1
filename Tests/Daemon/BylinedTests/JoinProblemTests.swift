import Newsroom
import Testing

@testable import bylined

@Suite struct JoinProblemTests {
    @Test func `the set-up page names the group that lacks a letter`() {
        let short = JoinProblem(CodeError.length(55, of: 56, oddGroup: "ABCDEF"))
        #expect(short.text == "The code has 55 letters and digits instead of 56. Check ABCDEF.")
        let greeting = JoinProblem(CodeError.length(5, of: 56, oddGroup: nil))
        #expect(greeting.text.hasPrefix("This is not a whole invitation."))
    }
}
