/// The reason that a typed or pasted code is rejected.
public enum CodeError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The code has the wrong number of characters. `oddGroup` is a group of the wrong length, if
    /// one was identified.
    case length(Int, of: Int, oddGroup: String?)
    /// The code has typing mistakes in these groups. The list is empty if there are too many to
    /// locate.
    case typo(in: [String])
    /// The code is a Byline 0.1 recovery code with a typing mistake, which its checksum cannot
    /// locate.
    case checksum
    /// The code is a recovery code, but an invite code was expected.
    case recovery
    /// The code is an invite code, but a recovery code was expected.
    case invite
    /// A newer version of Byline created the code.
    case newer
    /// A longer text contains nothing that looks like a code.
    case notFound
    /// A text contains this many different valid codes.
    case several(Int)

    /// The error message, including the next step.
    public var description: String {
        switch self {
        case .length(let count, let needed, _) where count > 4 * needed:
            """
            the code has \(count) letters and digits instead of \(needed); if an old version \
            of Byline created it, upgrade that machine and ask for a new code from `byline \
            invite`
            """
        case .checksum: "the code has a typing mistake; compare it with the original and try again"
        case .length(let count, let needed, let group):
            "the code has \(count) letters and digits instead of \(needed); "
                + (group.map { "check \($0), or copy it again" } ?? "copy the whole code again")
        case .typo(let groups):
            groups.isEmpty
                ? "the code has several typing mistakes; copy it again"
                : "the code has a typing mistake; check \(groups.joined(separator: " and "))"
        case .recovery:
            """
            this is a newsroom's recovery code, which is only for `byline recover`; keep it \
            secret, and ask an admin for a code from `byline invite`
            """
        case .invite:
            "this is an invite code; enter the recovery code that `byline init` printed"
        case .newer:
            "a newer version of Byline created the code; update this machine and try again"
        case .notFound:
            "the text contains no code (eight groups of seven letters and digits); copy it again"
        case .several(let count):
            "the text contains \(count) different codes; paste only the one that you want to use"
        }
    }
}
