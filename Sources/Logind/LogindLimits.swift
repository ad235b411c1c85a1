/// The times of this module, each with its reason.
public enum LogindLimits {
    /// The pause before the bus or an inhibitor is tried again. A machine without a system bus pays
    /// one failed connect(2) for each.
    public static let retryPause = Duration.seconds(10)
    /// How long logind may take to answer. It asks polkit, which may have to start first.
    static let callTimeout = Duration.seconds(5)
}
