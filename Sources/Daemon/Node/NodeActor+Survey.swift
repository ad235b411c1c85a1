internal import NIOCore
public import Newsroom
internal import Redux
internal import Replication
internal import Transport

/// Performs the effects that probe the local network. A node that is only joining has no surveyor
/// and sends no probes.
extension NodeActor {
    func surveyNetwork(_ state: NewsroomState) {
        guard let surveyor else {
            return report(.networkSurveyed(NetworkSurvey(gateways: [], responders: [])))
        }
        let others = state.roster.orderedIDs.filter { $0 != state.member }
        surveyor.survey(for: others, of: state.membership.newsroom) { survey in
            // The probe may have made the kernel find another gateway.
            self.eventLoop.execute {
                self.assumeIsolated { $0.transport?.checkNetwork() }
                self.report(.networkSurveyed(survey))
            }
        }
    }

    func probePath(to peer: Endpoint) {
        surveyor?.probePath(to: peer) { self.report(.pathProbed(peer, isSent: $0)) }
    }

    /// The networks that this machine is on.
    public var currentNetworks: [NetworkID] { surveyor?.currentNetworks ?? [] }

    func identifyNetwork(of peer: Endpoint) {
        surveyor?.identify(peer) { self.report(.networkIdentified($0)) }
    }

    /// Returns the action that tells the core where a host is; nil if it knows that. A host keeps
    /// its place while no route leads there, so that an own address stays own without a cable.
    func location(of host: String) -> Action? {
        let place = surveyor?.locate(host) { self.report(.hostLocated(host, $0)) }
        guard let place, place != store.ask({ $0.peers.hostPlaces[host] }) else { return nil }
        return .hostLocated(host, place)
    }

    func locateIfNew(_ host: String) {
        guard store.ask({ $0.peers.hostPlaces[host] == nil }) else { return }
        if let action = location(of: host) { dispatch(action) }
    }

    func locateAllAgain() {
        for host in store.state.peers.hostPlaces.keys.sorted() {
            if let action = location(of: host) { dispatch(action) }
        }
    }

    /// Dispatches an action on a later turn of the loop. Any thread may call it.
    private nonisolated func report(_ action: Action) {
        eventLoop.execute { self.assumeIsolated { $0.dispatch(action) } }
    }
}
