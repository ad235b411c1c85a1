public enum DiscoveryState: Hashable, Sendable {
    /// An mDNS implementation.
    public enum Backend: String, Hashable, Sendable {
        /// The system's avahi-daemon, through libavahi-client.
        case avahi
        /// libavahi-core within this process.
        case embedded
    }

    case off
    /// This backend is browsing and announcing the service.
    case running(Backend)
    /// No backend is running, for the given reason. Retries continue.
    case waiting(String)
}
