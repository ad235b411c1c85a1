/// Why a code that somebody typed or pasted is not taken, and what to do next.
public enum CodeError: Error, Hashable, Sendable, CustomStringConvertible {
    /// It has this many letters; if one of its groups has too few or too many, that one.
    case length(Int, of: Int, oddGroup: String?)
    /// It has a typing slip in these groups; in none that could be named if there are several.
    case slip(in: [String])
    /// It is a recovery code of Byline 0.1 with a typing mistake, which its checksum cannot locate.
    case checksum
    /// It is the newsroom's recovery code.
    case recovery
    /// It is the code of an invite.
    case invite
    /// A later version made it.
    case newer
    /// A longer text contains nothing that looks like a code.
    case notFound
    /// A text contains this many different valid codes.
    case several(Int)

    /// What is wrong, and what to do next.
    public var description: String {
        switch self {
        case .length(let count, let needed, _) where count > 4 * needed:
            "the code has \(count) letters and digits in place of \(needed); if an early Byline "
                + "made it, upgrade that machine and ask for a new code from `byline invite`"
        case .checksum: "the code has a typing mistake; compare it with the original and try again"
        case .length(let count, let needed, let group):
            "the code has \(count) letters and digits in place of \(needed); "
                + (group.map { "look at \($0), or copy it again" } ?? "copy it again, whole")
        case .slip(let groups):
            groups.isEmpty
                ? "the code has several typing slips; copy it again"
                : "the code has a typing slip; look at \(groups.joined(separator: " and "))"
        case .recovery:
            "this is a newsroom's recovery code, for `byline recover` alone; keep it secret, and "
                + "ask an admin for a code from `byline invite`"
        case .invite:
            "this is the code of an invite; type the one that was printed when the newsroom was "
                + "founded"
        case .newer:
            "a later byline made the code; update byline on this machine and try again"
        case .notFound:
            "the text contains no code, which has eight groups of seven letters and digits; copy "
                + "it again"
        case .several(let count):
            "the text contains \(count) different codes; paste only the one that you want to use"
        }
    }
}
