/// The limits on replicated data. A member's excess is ignored, and other members are unaffected.
public enum ReplicationLimits {
    /// The maximum number of entries per member. It is far above what one editor claims within the
    /// seven-day horizon. At about 500 bytes each, a member that floods uses only 4 MiB.
    public static let entriesPerMember = 8_192
    /// The maximum number of entries in one reply to a digest. A node that lacks more asks again.
    public static let entriesPerReply = 2_000
    /// The size in bytes at which a reply ends. It is well below a link's limit on unsent data.
    public static let bytesPerReply = 1_024 * 1_024
    /// The maximum number of versions held beyond a gap, per instance. It covers all of a member's
    /// entries, because they may arrive one by one before the census shows that they are complete.
    public static let versionsAhead = entriesPerMember
}
