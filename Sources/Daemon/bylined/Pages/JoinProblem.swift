internal import BylineClient
internal import Newsroom

/// Why the set-up page could not join, and the editor's next step.
struct JoinProblem: Encodable {
    let text: String
    /// Whether the address of a colleague's machine may help.
    var needsAddress = false

    private static let askAgain = "Ask your colleague for a new invitation."
    /// A text whose length differs from a code's by more than this was not typed as one.
    private static let typingSlips = 3

    init(_ error: any Error) {
        switch error {
        case let error as CodeError: text = Self.text(for: error)
        case let failure as JoinAttempt.Failure:
            switch failure.progress {
            case .searching, .joined:
                text =
                    "Nobody answered. Check that you are on the office network, and that the "
                    + "machine of the colleague who invited you is on. Or enter its address."
                needsAddress = true
            case .met(nil): text = "A colleague's machine answered, but not in time. Try again."
            case .met(let rejection?): text = Self.text(for: rejection.refusal)
            case .refused(let refusal, _): text = Self.text(for: refusal)
            }
        case let error as APIError: text = error.editorText ?? error.message.asSentence
        default: text = "\(error)".asSentence
        }
    }

    private static func text(for error: CodeError) -> String {
        switch error {
        case .recovery:
            "This is the newsroom's recovery sheet, not an invitation. Keep it secret, and ask "
                + "your colleague for an invitation."
        case .length(let count, let needed, let group?):
            "The code has \(count) letters and digits instead of \(needed). Check \(group)."
        case .length(let count, let needed, nil) where abs(count - needed) <= Self.typingSlips:
            "The code has \(count) letters and digits instead of \(needed). Check each group."
        case .notFound, .length, .invite:
            "This is not a whole invitation. Copy all of your colleague's message, and paste it."
        case .typo, .checksum, .newer, .several: "\(error)".asSentence
        }
    }

    private static func text(for refusal: Refusal) -> String {
        switch refusal {
        case .inviteExpired:
            "This invitation has expired. \(askAgain) If it is new, check this machine's clock."
        case .inviteUsed: "This invitation has already been used. \(askAgain)"
        case .inviteWithdrawn: "This invitation was withdrawn. \(askAgain)"
        case .removed: "This machine was removed from the newsroom. Tell your administrator."
        case .inviteUnknown, .factsMissing, .notAMember, .otherNewsroom, .enoughLinks:
            "The machines that answered do not know this invitation yet. Check that the machine "
                + "of the colleague who invited you is on, and try again."
        }
    }
}
