internal import Newsroom

// A laptop's network comes late after a wake or a boot, and a dock adds an interface.
extension Simulation {
    /// Delays the network of a machine that is about to wake or boot.
    func delayNetwork(of host: Host, by delay: Delay, withNewAddress: Bool = false) {
        guard host.isAsleep || !host.isOn else { return }
        host.hasNetwork = false
        host.connections += 1
        if withNewAddress {
            hostsByEndpoint[host.endpoint] = nil
            host.endpoint = Endpoint(
                host: "10.0.\(100 + host.index).\(host.connections % 250 + 1)", port: Host.port)
            hostsByEndpoint[host.endpoint] = host
        }
        later(delay) { [weak self] in self?.connectNetwork(of: host) }
    }

    func connectNetwork(of host: Host) {
        guard !host.hasNetwork else { return }
        host.hasNetwork = true
        observe(.getsNetwork(host))
        reportInterfaces(of: host)
        connectivityChanged()
    }

    /// Docks a machine, or undocks it. Its Wi-Fi stays up.
    func toggleDock(of host: Host) {
        host.isDocked.toggle()
        reportInterfaces(of: host)
    }

    func reportInterfaces(of host: Host) {
        guard host.isRunning else { return }
        let interfaces = (host.isDocked ? ["wifi", "dock"] : ["wifi"]).map {
            InterfaceReport(
                fingerprint: "\($0) \(host.connections)", isUsable: true, network: network(of: host)
            )
        }
        dispatch(.cardsChanged(host.hasNetwork ? interfaces : []), to: host)
    }
}
