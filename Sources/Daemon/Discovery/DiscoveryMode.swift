/// The choice of mDNS responder.
public enum DiscoveryMode: String, Sendable, CaseIterable {
    /// Uses avahi-daemon while it is running, and the embedded responder otherwise.
    case auto
    /// Uses only avahi-daemon, and waits while it is unavailable.
    case avahi
    /// Uses only the embedded responder, even if avahi-daemon is running.
    case embedded
    /// Disables mDNS. Peers are found by other means.
    case off
}
