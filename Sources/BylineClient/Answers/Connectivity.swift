/// Whether a daemon can know who holds an article.
public typealias Connectivity = Word<DaemonSummary>

extension Connectivity {
    /// A colleague hears the daemon; under the policy `quorum`, a majority does.
    public static var connected: Self { named() }
    /// Nobody else is in the office. The daemon permits saves under its own claims.
    public static var alone: Self { named() }
    /// Colleagues may be at work where the daemon cannot reach them. It permits no save.
    public static var cutOff: Self { named() }
}

/// Why a daemon is cut off.
public typealias CutOffReason = Word<Status>

extension CutOffReason {
    /// It started or woke less than five seconds ago, and will know more in a moment.
    public static var listening: Self { named() }
    /// A colleague hears it, and they are comparing their locks.
    public static var syncing: Self { named() }
}
