/// Why a daemon's view of people and locks may be out of date. Every such view shows it.
///
/// Being alone in the office is no caveat, because nobody is there to change anything.
package struct Caveat: Hashable, Sendable {
    /// The warnings that are caveats, in order of precedence.
    private static let codes: [WarningCode] = [
        .excluded, .colleaguesMoved, .cutOff, .unknownNetwork, .cannotSync, .syncStalled,
        .outdatedMember,
    ]

    /// The code of its warning; nil while the daemon is still looking for colleagues.
    package let code: WarningCode?
    package let text: String
    /// The wording of its warning for an editor.
    package let editorText: String?

    /// Returns nil if the daemon has no reason to think that it has missed a change.
    ///
    /// - Parameter hasColleagues: whether the roster has another member.
    package init?(warnings: [DaemonWarning]?, isCutOff: Bool, hasColleagues: Bool) {
        let warning = Self.codes.compactMap { code in warnings?.first { $0.code == code } }.first
        let isLooking = isCutOff && hasColleagues
        guard warning != nil || isLooking else { return nil }
        code = warning?.code
        text =
            warning?.text
            ?? "Byline is still looking for colleagues, so the locks may be out of date"
        editorText = warning?.editorText
    }

    /// Whether the machine is no longer a member, so that it will never learn of a change again.
    package var isRemoval: Bool { code == .excluded }
}

extension Status {
    package var caveat: Caveat? {
        Caveat(warnings: warningDetails, isCutOff: cutOff, hasColleagues: members > 1)
    }
}
