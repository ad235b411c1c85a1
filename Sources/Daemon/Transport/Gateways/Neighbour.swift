internal import Glibc

/// An entry of the kernel's neighbour table (ARP, or IPv6 neighbour discovery) that has a
/// link-layer address. A failed or incomplete entry has none.
struct Neighbour {
    /// `NDA_DST`, `NDA_LLADDR` and `NDA_CACHEINFO` (linux/neighbour.h).
    private static let addressKey: UInt16 = 1
    private static let linkAddressKey: UInt16 = 2
    private static let cacheKey: UInt16 = 3
    /// `NUD_NOARP` and `NUD_PERMANENT`: the kernel never confirms such entries.
    private static let staticStates: UInt16 = 0x40 | 0x80
    /// `NUD_PROBE`.
    private static let probeState: UInt16 = 0x10

    let interface: UInt32
    let address: [UInt8]
    /// The link-layer address, such as `aa:bb:cc:dd:ee:ff`.
    let linkAddress: String
    /// The time since the neighbour was last confirmed reachable, excluding time that this machine
    /// slept. Nil for a static entry.
    let confirmedAgo: Duration?
    /// Whether the kernel has asked the neighbour to confirm the entry, and has no answer yet.
    let isProbed: Bool

    static func all() -> [Neighbour] { RouteNetlink.dump(.neighbours).compactMap(Neighbour.init) }

    init?(_ entry: RouteNetlink.Entry) {
        guard let interface = entry.header.integer(at: 4, as: UInt32.self),
            let state = entry.header.integer(at: 8, as: UInt16.self),
            let address = entry.attributes[Self.addressKey],
            let link = entry.attributes[Self.linkAddressKey], link.count == 6,
            link.contains(where: { $0 != 0 })
        else { return nil }
        self.interface = interface
        self.address = address
        linkAddress = link.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }
            .joined(separator: ":")
        // `ndm_confirmed` is the first field, in clock ticks.
        let ticks = entry.attributes[Self.cacheKey]?.integer(as: UInt32.self)
        let age = ticks.map { Duration.seconds($0) / sysconf(CInt(_SC_CLK_TCK)) }
        confirmedAgo = state & Self.staticStates == 0 ? age : nil
        isProbed = state & Self.probeState != 0
    }
}
