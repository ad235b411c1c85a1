internal import Newsroom
internal import Replication

// Simulated routers and network probes.
extension Simulation {
    /// Returns a machine's network. Every home uses the office's subnet, as is common with default
    /// router settings.
    func network(of host: Host) -> NetworkID? {
        let gateway = connectivity.isAtHome(host.index) ? "home-\(host.index)" : "office"
        guard hasRouters, let subnet = try? Text("10.0.0.0/16", limit: NewsroomLimits.networkBytes),
            let address = try? Text(gateway, limit: NewsroomLimits.networkBytes)
        else { return nil }
        return NetworkID(subnet: subnet, gateway: address)
    }

    func surveyNetwork(of host: Host, _ process: Process) {
        later(.milliseconds(Int64.random(in: 200...1_200, using: &random))) { [weak self] in
            guard let self, host.process === process else { return }
            guard !host.isAsleep else { return surveyNetwork(of: host, process) }
            let gateway = network(of: host).map {
                NetworkSurvey.Gateway(network: $0, answeredAgo: .zero)
            }
            let responders = hosts.filter { other in
                other.member != host.member && other.newsroom == host.newsroom && other.isRunning
                    && rates.isMulticastOn && connectivity.carriesDatagrams(from: host, to: other)
                    && connectivity.carriesDatagrams(from: other, to: host)
            }
            let survey = NetworkSurvey(
                gateways: gateway.map { [$0] } ?? [], responders: responders.map(\.member))
            dispatch(.networkSurveyed(survey), to: host)
        }
    }

    func identifyNetwork(of host: Host, _ process: Process) {
        guard let network = network(of: host), !connectivity.isAtHome(host.index) else { return }
        later(.milliseconds(1)) { [weak self] in
            guard let self, host.process === process, !host.isAsleep else { return }
            dispatch(.networkIdentified(network), to: host)
        }
    }

    /// Moves a machine to its editor's home network and notifies its daemon.
    func carryHome(_ host: Host) {
        connectivity.moveHome(host.index)
        isolate(host)
        changeNetwork(of: host)
    }
}
