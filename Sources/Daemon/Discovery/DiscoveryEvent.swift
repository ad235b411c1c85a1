public enum DiscoveryEvent: Hashable, Sendable {
    /// A service was found, or a known service changed its addresses, port or tags.
    case found(DiscoveredService)
    /// The service with this instance name is no longer visible.
    case lost(name: String)
    /// The backend in use has changed, or none is available.
    case stateChanged(DiscoveryState)
}
