/// Distinguishes a change of network from adding or removing an interface.
struct InterfaceMonitor: Hashable, Sendable {
    /// The fingerprints of the connected interfaces; nil before the first report.
    private var current: Set<String>?
    /// The interfaces over which this node may have learned who is in the office.
    private var witnesses: Set<String> = []
    private(set) var hasAddress = true

    mutating func recordContact() { witnesses = current ?? [] }

    /// Returns whether the machine may be on another network now.
    ///
    /// Ada works alone on the office's Wi-Fi. She docks and undocks, and nothing changes. If she
    /// docks while she is cut off on her phone's hotspot, the cable is a new network.
    mutating func follow(_ interfaces: [InterfaceReport], office: [NetworkID], isInTouch: Bool)
        -> Bool
    {
        let fingerprints = Set(interfaces.map(\.fingerprint))
        hasAddress = interfaces.contains(where: \.isUsable)
        guard let before = exchange(&current, with: fingerprints), before != fingerprints else {
            return false
        }
        let staysInOffice = interfaces.contains {
            before.contains($0.fingerprint) && $0.network.map(office.contains) == true
        }
        let keepsEvidence = isInTouch && !witnesses.isEmpty && witnesses.isSubset(of: fingerprints)
        return !staysInOffice && !keepsEvidence
    }
}
