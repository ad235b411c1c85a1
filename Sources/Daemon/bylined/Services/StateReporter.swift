internal import BylineClient
internal import Newsroom
internal import Node
internal import ServiceLifecycle

/// Reports readiness, liveness and a status line to the service manager.
struct StateReporter: Service {
    let manager: ServiceManager
    let node: NodeActor
    /// Finishes when the local API starts listening.
    let listening: AsyncStream<Void>

    func run() async throws {
        // Stop waiting as soon as shutdown begins.
        try? await cancelWhenGracefulShutdown {
            for await _ in listening {}
            // A removed member sends no beacons, but still serves its editor.
            _ = await node.first {
                $0.peers.hasSentBeacon || $0.membership.isOutsider ? true : nil
            }
            manager.notify("READY=1", await status)
            while true {
                try await Task.sleep(
                    for: manager.watchdogTimeout.map { $0 / 3 } ?? DaemonLimits.report)
                // The status is read on the node's event loop, so this proves that the loop is
                // alive.
                manager.notify("WATCHDOG=1", await status)
            }
        }
        manager.notify("STOPPING=1", "STATUS=Notifying colleagues and stopping")
    }

    /// The status line, such as "STATUS=The Daily Example: 3 of 5 members are here; you hold 2".
    private var status: String {
        get async {
            await node.read { state in
                let held = state.locking.claims.locks.count { $0.claim.member == state.member }
                let name = state.roster.genesis?.name.description.withoutControls ?? "no newsroom"
                return "STATUS=\(name): \(state.peers.membersHere.count) of "
                    + "\(state.roster.members.count) members are here; you hold \(held)"
            }
        }
    }
}
