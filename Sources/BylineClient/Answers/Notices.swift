/// Why a member lost an article.
public typealias LossReason = Word<SeenNotices>

extension LossReason {
    /// Both claimed at once, and the other claim decides.
    public static var tie: Self { named() }
    /// Another member took the article over.
    public static var takenOver: Self { named() }
    /// Another member claimed the article while this one was away.
    public static var away: Self { named() }
    /// Nobody here answered who asked for it, nor did anything else in time: it went to them.
    public static var unanswered: Self { named() }
    /// This member's claim still waited for acks, and another's went before it.
    public static var outvoted: Self { named() }
    /// This machine was away for more than seven days, and dropped its claim by itself.
    public static var expired: Self { named() }
    /// The same editor went on with it on another device.
    public static var continued: Self { named() }
    /// The database lacks the claim: the daemon crashed first, or the database was replaced.
    public static var unwritten: Self { named() }
    /// The daemon ended before its disk had the release, which counts all the same.
    public static var undone: Self { named() }
    /// This machine is no member of the newsroom any more.
    public static var removed: Self { named() }
}
