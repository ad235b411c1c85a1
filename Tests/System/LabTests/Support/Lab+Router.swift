import TestSupport

// The office's router, and a second network with the same addresses.
extension Lab {
    /// A newsroom as in `withNewsroom`, whose hosts have a default route to the office's router,
    /// and have learned that network.
    ///
    /// - Parameters:
    ///   - isSilent: whether the routers drop UDP without an ICMP answer.
    ///   - prepare: runs before the daemons start.
    static func withOffice(
        of editors: [String], isSilent: Bool = false, avahi: String = "none",
        prepare: (Lab) async throws -> Void = { _ in }, _ body: (Lab) async throws -> Void
    ) async throws {
        try await with(hosts: editors.count, avahi: avahi) { lab in
            try lab.run("router", isSilent ? "silent" : "answering")
            try await lab.found(editors)
            try await prepare(lab)
            for host in lab.hosts { try host.launch() }
            try await lab.meet()
            for host in lab.hosts { try await host.learnNetwork() }
            try await lab.hearBeacons()
            try await body(lab)
        }
    }

    /// Moves a host behind the other router, where it is the only machine.
    func carryAway(_ host: Int) throws { try run("move", "\(host)", "away") }

    /// Moves it back.
    func carryToOffice(_ host: Int) throws { try run("move", "\(host)", "office") }

    /// Drops every packet from a host to the other hosts. It still receives theirs, and reaches the
    /// router.
    func mute(_ host: Int) throws {
        for other in hosts where other.number != host {
            try run("block", "\(host)", "\(other.number)")
        }
    }

    /// Drops everything between hosts but mDNS multicast, as some access points do.
    func isolateClients() throws { try run("isolate") }
}
