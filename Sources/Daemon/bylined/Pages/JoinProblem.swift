internal import BylineClient
internal import Languages
internal import Newsroom

/// Why the set-up page could not join, and the editor's next step.
struct JoinProblem: Encodable {
    let text: String
    /// Whether the address of a colleague's machine may help.
    var needsAddress = false

    /// A text whose length differs from a code's by more than this was not typed as one.
    private static let typingSlips = 3

    init(_ error: any Error) {
        switch error {
        case let error as CodeError: text = Self.text(for: error)
        case let failure as JoinAttempt.Failure:
            switch failure.progress {
            case .searching, .joined:
                text =
                    Language.current.t(
                        "Nobody answered. Check that you are on the office network, and that the "
                            + "machine of the colleague who invited you is on. Or enter its "
                            + "address.")
                needsAddress = true
            case .met(nil):
                text = Language.current.t(
                    "A colleague's machine answered, but not in time. Try again.")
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
            Language.current.t(
                "This is the newsroom's recovery sheet, not an invitation. Keep it secret, and "
                    + "ask your colleague for an invitation.")
        case .length(let count, let needed, let group?):
            Language.current.t(
                "The code has {found} letters and digits instead of {needed}. Check {group}.",
                ["found": "\(count)", "needed": "\(needed)", "group": group])
        case .length(let count, let needed, nil) where abs(count - needed) <= Self.typingSlips:
            Language.current.t(
                "The code has {found} letters and digits instead of {needed}. Check each group.",
                ["found": "\(count)", "needed": "\(needed)"])
        case .notFound, .length, .invite:
            Language.current.t(
                "This is not a whole invitation. Copy all of your colleague's message, and paste "
                    + "it.")
        case .typo([]): Language.current.t("The code has several typing mistakes; copy it again.")
        case .typo(let groups):
            Language.current.t(
                "The code has a typing mistake; check {groups}.",
                ["groups": Language.current.list(groups)])
        case .checksum:
            Language.current.t(
                "The code has a typing mistake; compare it with the original and try again.")
        case .newer:
            Language.current.t(
                "A newer version of Byline created the code; update this machine and try again.")
        case .several(let count):
            Language.current.t(
                "The text contains {found} different codes; paste only the one that you want to "
                    + "use.",
                ["found": "\(count)"])
        }
    }

    private static func text(for refusal: Refusal) -> String {
        switch refusal {
        case .inviteExpired:
            Language.current.t(
                "This invitation has expired. Ask your colleague for a new invitation. If it is "
                    + "new, check this machine's clock.")
        case .inviteUsed:
            Language.current.t(
                "This invitation has already been used. Ask your colleague for a new invitation.")
        case .inviteWithdrawn:
            Language.current.t(
                "This invitation was withdrawn. Ask your colleague for a new invitation.")
        case .removed:
            Language.current.t(
                "This machine was removed from the newsroom. Tell your administrator.")
        case .inviteUnknown, .factsMissing, .notAMember, .otherNewsroom, .enoughLinks:
            Language.current.t(
                "The machines that answered do not know this invitation yet. Check that the "
                    + "machine of the colleague who invited you is on, and try again.")
        }
    }
}
