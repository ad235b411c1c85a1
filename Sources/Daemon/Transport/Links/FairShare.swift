/// The eviction policy for unknown hosts when all slots are in use: the host with the most slots
/// loses one. Otherwise a single host could lock out all others, especially joining members.
enum FairShare {
    /// Returns the index in `hosts`, which is ordered oldest first, to evict for a new connection
    /// from `host`. Returns nil to reject the connection, if an eviction would not make the shares
    /// more even.
    static func displaced(by host: String, among hosts: [String]) -> Int? {
        let counts = Dictionary(hosts.map { ($0, 1) }, uniquingKeysWith: +)
        let most = counts.values.max() ?? 0
        guard most > counts[host, default: 0] + 1 else { return nil }
        return hosts.firstIndex { counts[$0] == most }
    }
}
