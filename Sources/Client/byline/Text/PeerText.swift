internal import BylineClient

enum PeerText {
    /// Returns who answers at each address, and what to check if nobody does.
    static func answers(_ peers: [ConfiguredPeer]) -> [String] {
        let silent = peers.filter { $0.state == .unreachable || $0.state == .connecting }
        let lines = peers.compactMap { peer -> String? in
            if peer.state == .own {
                return "\(peer.address) is your own daemon's address, so the daemon ignores it."
            }
            guard peer.state == .connected, let holder = peer.holder else { return nil }
            return "\(holder.editor) on \(holder.device) answers at \(peer.address)."
        }
        guard !silent.isEmpty else { return lines }
        let addresses = silent.map(\.address).joined(separator: " or ")
        return lines + [
            "No member answers at \(addresses). The daemon keeps trying.",
            "Check that:",
            "  - the address is right, and the VPN or route to it is up;",
            "  - a daemon of this newsroom runs there (`byline status` on that machine);",
            "  - it uses that TCP port, and the firewall admits it (`byline doctor` there).",
        ]
    }

    /// Prints the result of a change, and anything that keeps it from taking effect.
    static func finish(_ lists: PeerLists, json: Bool, _ lines: [String]) throws {
        let home = lists.home
        let override = lists.setting?.override
        if json {
            try Output.json(lists.peers)
        } else {
            let later = !lists.isDaemonRunning && override == nil
            let note = "No daemon is running. The change applies when it starts."
            try Output.lines(lines + (later ? [note] : []))
        }
        if let override { warn(of: override, at: home) }
    }

    /// Warns that an option or variable takes precedence over the file.
    static func warn(of override: String, at home: HomeLocation) {
        Output.error(
            """
            byline: warning: a daemon started with \(override) ignores the addresses in \
            \(home.settings); to keep changes across restarts, start it without \(override)
            """)
    }

    /// Warns that the running daemon's addresses are not those in the file.
    static func warnOfDifferentFile(at home: HomeLocation) {
        Output.error(
            """
            byline: warning: the daemon's peer addresses differ from those in the settings file; \
            \(home.restartAdvice) to use the file's
            """)
    }
}
