internal import Newsroom
internal import Replication

// Simulated routers and network probes.
extension Simulation {
    /// Returns a machine's network. Every home uses the office's subnet, as is common with default
    /// router settings.
    func network(of host: Host) -> NetworkID? {
        let gateway = connectivity.router(of: host.index)
        guard hasRouters, host.hasNetwork,
            let subnet = try? Text("10.0.0.0/16", limit: NewsroomLimits.networkBytes),
            let address = try? Text(gateway, limit: NewsroomLimits.networkBytes)
        else { return nil }
        return NetworkID(subnet: subnet, gateway: address)
    }

    /// Returns where one host is for another.
    func place(of other: Host, for host: Host) -> HostPlace {
        if other.machine == host.machine { return .own }
        let isNear = connectivity.router(of: other.index) == connectivity.router(of: host.index)
        return isNear ? .onLink : .remote
    }

    /// Tells a daemon where an address is, unless it knows that.
    func locate(_ endpoint: Endpoint, for host: Host) {
        let listening = Endpoint(host: endpoint.host, port: Host.port)
        guard let other = hostsByEndpoint[listening], let process = host.process else { return }
        let place = place(of: other, for: host)
        guard process.ask({ $0.peers.hostPlaces[endpoint.host] }) != place else { return }
        dispatch(.hostLocated(endpoint.host, place), to: host)
    }

    func surveyNetwork(of host: Host, _ process: Process) {
        later(.milliseconds(Int64.random(in: 200...1_200, using: &random))) { [weak self] in
            guard let self, host.process === process else { return }
            guard !host.isAsleep else { return surveyNetwork(of: host, process) }
            let isBlocked = hasRouters && connectivity.firewalls[host.index] == .local
            let gateway = network(of: host).map {
                NetworkSurvey.Gateway(network: $0, answeredAgo: .zero)
            }
            let responders = hosts.filter { other in
                other.member != host.member && other.newsroom == host.newsroom && other.isRunning
                    && !process.state.roster.isSeat(other.member)
                    && rates.isMulticastOn && connectivity.carriesDatagrams(from: host, to: other)
                    && connectivity.carriesDatagrams(from: other, to: host)
            }
            let survey = NetworkSurvey(
                gateways: isBlocked ? [] : gateway.map { [$0] } ?? [],
                responders: responders.map(\.member), isBlocked: isBlocked)
            dispatch(.networkSurveyed(survey), to: host)
        }
    }

    func probePath(to endpoint: Endpoint, of host: Host, _ process: Process) {
        later(.microseconds(200)) { [weak self] in
            guard let self, host.process === process, !host.isAsleep else { return }
            let isSent =
                connectivity.firewalls[host.index] != .local || bug == .firewallTakenForCrash
            dispatch(.pathProbed(endpoint, isSent: isSent), to: host)
        }
    }

    func identifyNetwork(of peer: Endpoint, by host: Host, _ process: Process) {
        guard let network = network(of: host),
            hosts.contains(where: {
                $0.endpoint.host == peer.host && self.network(of: $0) == network
            })
        else { return }
        later(.milliseconds(1)) { [weak self] in
            guard let self, host.process === process, !host.isAsleep else { return }
            dispatch(.networkIdentified(network), to: host)
        }
    }

    /// Moves a machine to its editor's home network and notifies its daemon.
    func carryHome(_ host: Host) {
        carry([host], to: "home-\(host.index)")
    }

    /// Moves machines to a network of their own, such as a phone's hotspot.
    func carry(_ group: [Host], to router: String) {
        for host in group {
            connectivity.move(host.index, behind: router)
            for other in hosts where !group.contains(where: { $0 === other }) {
                connectivity.cut(from: host.index, to: other.index)
                connectivity.cut(from: other.index, to: host.index)
            }
        }
        connectivityChanged()
        group.forEach(changeNetwork)
    }

    /// Turns on a firewall that refuses a machine's dials. It resets the machine's links, or else
    /// they time out.
    func reject(_ host: Host, at firewall: Connectivity.Firewall, resets: Bool) {
        connectivity.firewalls[host.index] = firewall
        connectivityChanged()
        guard resets, let process = host.process else { return }
        for link in process.ends.keys.sorted() {
            // The reset answers the next segment.
            later(.milliseconds(Int64.random(in: 1...2_000, using: &random))) { [weak self] in
                guard let self, host.process === process,
                    connectivity.firewalls[host.index] == firewall
                else { return }
                // The peer's end stays open until its keepalive probe fails.
                lose(link, of: host, isSilent: true)
            }
        }
    }
}
