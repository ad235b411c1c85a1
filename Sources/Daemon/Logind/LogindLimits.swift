public enum LogindLimits {
    /// The delay before retrying the bus or an inhibitor. On a machine without a system bus, each
    /// retry costs one failed connect(2).
    public static let retryPause = Duration.seconds(10)
    /// How long logind may take to answer. It asks polkit, which may have to start first.
    static let callTimeout = Duration.seconds(5)
}
