/// How long one of this member's locks lasts. Only the daemon decides that: programs join and end
/// sessions, and never release a lock to tidy up. See Locks.md.
public enum Lifetime: Hashable, Sendable, Codable {
    /// The lock was claimed in a session. It ends when its last session closes the article.
    case whileOpen
    /// The lock came from a colleague. It is protected like a claim by hand until one of the user's
    /// sessions claims it, and then lasts while the article is open.
    case untilOpened
    /// The lock was claimed by hand or reserved. It ends when the user releases it.
    case untilReleased
}
