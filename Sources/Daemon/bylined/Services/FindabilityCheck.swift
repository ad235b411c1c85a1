internal import BylineClient
internal import Discovery
internal import TimeLimits
internal import Transport

/// Checks that a newcomer's mDNS query for this daemon would be answered. A backend can run without
/// that: avahi-daemon may serve only the loopback, or hang.
struct FindabilityCheck {
    enum Result {
        /// It is answered, or the check cannot tell.
        case noFault
        case unanswered
        case portTaken(TakenPort)
    }

    let memberTag: String
    /// The configured interfaces; empty for all.
    let interfaces: [String]

    /// A responder needs a moment to claim its names, so one silence proves nothing.
    func run() async throws -> Result {
        for _ in 0..<DaemonLimits.findabilityAttempts {
            try await Task.sleep(for: DaemonLimits.findabilityPause)
            let result = await onThread(ask)
            guard case .unanswered = result else { return result }
        }
        return .unanswered
    }

    @Sendable private func ask() -> Result {
        if let taken = GroupProbe.mdns.takenPort { return .portTaken(taken) }
        let lans = Set(NetworkMap().networks.map(\.interface)).filter {
            interfaces.isEmpty || interfaces.contains($0)
        }
        let isAnswered = FreshQuery.isAnswered(memberTag: memberTag, on: Array(lans))
        return isAnswered == false ? .unanswered : .noFault
    }
}

extension FindabilityCheck.Result {
    func warning(mode: DiscoveryMode) -> DaemonWarning? {
        let cause: String
        switch self {
        case .noFault: return nil
        case .portTaken(let port):
            cause =
                "\(port.clause) and does not share it; end that program, or let it share the port"
        case .unanswered where mode == .avahi:
            cause =
                "avahi-daemon does not answer for it on the LAN; restart avahi-daemon and check "
                + "its allow-interfaces, or remove the setting `discovery`"
        case .unanswered:
            cause = "its own mDNS responder does not answer; see the log, and restart the daemon"
        }
        return DaemonWarning(
            .undiscoverable, "newcomers cannot find this machine, because \(cause)")
    }
}
