internal import BylineClient
internal import Languages
internal import Transport

/// This machine's interfaces and routes.
extension Diagnosis {
    var noNetwork: Finding? {
        guard seen.lans.isEmpty, seen.tunnels.isEmpty else { return nil }
        let needsNone =
            seen.membership == .member && seen.machines.allSatisfy { $0.route == .own }
        return Finding(
            .noNetwork, needsNone ? .note : .problem,
            cause: "This machine has no network: no interface is up with a carrier and an address.",
            fix: "Plug in the cable, or connect to the Wi-Fi. To see the interfaces:",
            commands: ["ip -brief address"])
    }

    var wrongInterface: Finding? {
        let wanted = seen.settings.interfaces
        let missed = machines(.onUnusedLAN)
        let isDown = seen.usedLANs.isEmpty && !wanted.contains { seen.tunnels.contains($0) }
        guard !wanted.isEmpty, !missed.isEmpty || isDown && wanted != ["lo"],
            let better = (missed.first?.network ?? seen.lans.first?.network)?.interface
        else { return nil }
        let evidence =
            missed.isEmpty
            ? "which is not connected" : "but \(better) leads to \(missed.map(\.label).listed)"
        return Finding(
            .wrongInterface, about: missed.map(\.name),
            cause: "The daemon on this machine is restricted to \(wanted.listed), \(evidence).",
            fix: "Remove the setting `interface`, or set `interface = [\"\(better)\"]` in "
                + "\(seen.home.settings). Then restart the daemon without `--interface`.")
    }

    /// A dock or cable that was unplugged has left its route to the LAN behind.
    var deadRoute: Finding? {
        for lan in seen.usedLANs {
            guard case .diverted(let network, let dead?)? = lan.route, seen.unplugged.contains(dead)
            else { continue }
            if NetworkMap.isVirtualBridge(dead) {
                return clash(.deadRoute, of: dead, with: network)
            }
            return Finding(
                .deadRoute,
                cause:
                    "This machine sends packets for its own network \(network.subnet) to \(dead), "
                    + "which is unplugged, instead of to \(network.interface). With "
                    + "`rp_filter=1` it also drops the packets that arrive from there.",
                fix: "Plug \(dead) in again, or make the kernel ignore the routes of unplugged "
                    + "interfaces. To keep the setting, add it to /etc/sysctl.conf:",
                commands: [
                    seen.firewall.asRoot(
                        "sysctl -w net.ipv4.conf.all.ignore_routes_with_linkdown=1")
                ])
        }
        return nil
    }

    /// Two network cards have the same subnet, and the one that the kernel prefers reaches nobody.
    /// A dock and the Wi-Fi often share a subnet, which is no fault while both lead to the office.
    var sharedSubnet: Finding? {
        let answering = seen.machines.filter { [.open, .refused].contains($0.tcp) }.map(\.network)
        let missed = machines(.firewall, .isolated, .deaf).filter {
            !answering.contains($0.network)
        }
        guard let used = missed.first?.network, !used.subnet.contains(":"),
            let other = seen.lans.map(\.network).first(where: {
                $0.subnet == used.subnet && $0.interface != used.interface
            })
        else { return nil }
        var finding = Finding(
            .deadRoute, about: missed.map(\.name),
            cause:
                "The network cards \(used.interface) and \(other.interface) are both in the subnet "
                + "\(used.subnet). Packets for \(missed.map(\.label).listed) leave by "
                + "\(used.interface) and get no answer, so that card may be on another network "
                + "with the same addresses.",
            fix: "Disconnect \(used.interface), or give its network another subnet. Then run "
                + "`byline doctor` again. To see the routes:", commands: ["ip route"])
        finding.editorText = Language.current.t(
            "This machine is on two networks that use the same addresses. Disconnect one of them.")
        return finding
    }

    var divertedRoute: Finding? {
        let diverted = machines(.diverted)
        let heard = diverted.filter(\.isOnLAN)
        if let route = heard.first?.route { return diversion(route, from: heard, isCertain: true) }
        for lan in seen.usedLANs {
            // The daemons may have fallen back on IPv6, which the VPN leaves alone.
            let others = machines(.reachable).filter {
                $0.network?.interface == lan.network.interface && $0.network != lan.network
            }
            guard !others.isEmpty || seen.membership == .notJoined,
                let finding = diversion(lan.route, from: others, isCertain: !others.isEmpty)
            else { continue }
            return finding
        }
        // Without a sign of a colleague on this LAN, it may be a home network with the office's
        // subnet, and the route may be right.
        guard !seen.machines.contains(where: \.isHere) else { return nil }
        return diversion(
            diverted.first?.route, from: diverted, isCertain: seen.view?.status.cutOff ?? true)
    }

    /// A network for containers or virtual machines has the LAN's addresses.
    private func clash(
        _ code: Code, _ severity: DoctorReport.Level = .problem, of bridge: String,
        with network: NetworkMap.Network, about affected: [Machine] = []
    ) -> Finding {
        var finding = Finding(
            code, severity, about: affected.map(\.name),
            cause: "The subnet of \(bridge), a network for containers or virtual machines, clashes "
                + "with this machine's own network \(network.subnet). Packets for colleagues go "
                + "there instead of to \(network.interface).",
            fix: "Remove that network, or give it another subnet. Docker takes its subnets from "
                + "`bip` and `default-address-pools` in /etc/docker/daemon.json. "
                + "To see the routes:",
            commands: ["ip route"])
        finding.editorText = Language.current.t(
            "A network for containers or virtual machines on this machine has the office's "
                + "addresses. Tell your administrator.")
        return finding
    }

    private func diversion(
        _ route: NetworkMap.Route?, from affected: [Machine], isCertain: Bool
    ) -> Finding? {
        guard case .diverted(let network, let target)? = route else { return nil }
        if let target, NetworkMap.isVirtualBridge(target) {
            return clash(
                .vpnCapturesRoute, isCertain ? .problem : .note, of: target, with: network,
                about: affected)
        }
        let place =
            target.map { "into \($0), a VPN or other virtual network," } ?? "to a blocking route"
        let effect =
            affected.isEmpty
            ? "Colleagues on this network cannot be reached."
            : "That affects the way to \(affected.map(\.name).listed)."
        let subnet = network.subnet
        let table = TransportConfiguration.usualPort
        let ip = subnet.contains(":") ? "ip -6" : "ip"
        return Finding(
            .vpnCapturesRoute, isCertain ? .problem : .note, about: affected.map(\.name),
            cause: "This machine sends packets for its own network \(subnet) \(place) instead of "
                + "to \(network.interface). \(effect)"
                + (isCertain ? "" : " That is harmless if no colleague is on this network."),
            fix: "Turn on \"allow LAN access\" in the VPN client, or exclude \(subnet) from its "
                + "routes. Until the next reboot, these commands do the same:",
            commands: [
                "\(ip) route replace \(subnet) dev \(network.interface) table \(table)",
                "\(ip) rule add to \(subnet) lookup \(table) priority 1",
            ].map(seen.firewall.asRoot))
    }
}
