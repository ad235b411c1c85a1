import BylineClient
import Testing

@testable import Doctor
@testable import Transport

@Suite struct NetworkDiagnosisTests {
    @Test func `the doctor reports no fault for working, absent, arriving or remote colleagues`()
        throws
    {
        let atHome = Machine.colleague("Linus") {
            $0.switchOff()
            $0.isHere = true
            $0.inbound = path(.relay)
            $0.outbound = path(.relay)
        }
        let arriving = Machine.colleague("Bo") {
            $0.isArriving = true
            $0.mdns = .missing
            $0.outbound = path(.unheard)
        }
        let report = try diagnose(
            .colleague(), .colleague("Jo") { $0.switchOff() }, atHome, arriving)
        #expect(report.codes == [] && report.healthy)
    }

    @Test func `a VPN route to the office's subnet is no fault while it reaches a colleague`()
        throws
    {
        let hub = Machine.colleague {
            $0.route = .diverted(office, to: "wg0")
            $0.sendsBeacons = false
            $0.mdns = .missing
            $0.inbound = path(.link)
            $0.outbound = path(.link)
        }
        let absent = Machine.colleague("Jo") {
            $0.switchOff()
            $0.route = hub.route
        }
        #expect(try diagnose(hub, absent).codes == [])
        #expect(try diagnose(absent).codes == ["(vpn-captures-route)"])
        #expect(try diagnose(absent, view: .daemon(cutOff: true)).codes == ["vpn-captures-route"])
    }

    @Test(arguments: [
        (Machine.Neighbour.answers, "firewall-colleague", false),
        (.unanswered, "client-isolation", false), (.answeredEarlier, "client-isolation", true),
    ])
    func `ARP distinguishes a firewall from client isolation, unless its entry is old`(
        neighbour: Machine.Neighbour, code: String, namesBoth: Bool
    ) throws {
        let report = try diagnose(
            .colleague {
                $0.switchOff()
                $0.tcp = .silent
                $0.udp = .silent
                $0.mdns = .multicast
                $0.neighbour = neighbour
            })
        #expect(report.codes == [code])
        #expect(report.findings[0].cause.contains("looks the same") == namesBoth)
    }

    @Test func `a colleague whose mDNS answer is overheard may still miss this machine's packets`()
        throws
    {
        let deaf = Machine.colleague {
            $0.tcp = .silent
            $0.udp = .silent
            $0.mdns = .multicast
            $0.neighbour = .answeredEarlier
            $0.outbound = path(.unheard)
        }
        #expect(try diagnose(deaf).codes == ["one-way"])
    }

    @Test func `a VPN that diverts the LAN's route is reported even if the daemons use IPv6`()
        throws
    {
        let local = NetworkMap.Network(interface: "eth0", address: "fe80::1", subnet: "fe80::/64")
        let grace = Machine.colleague {
            $0.route = .direct(local)
            $0.inbound = path(.link)
        }
        let report = try diagnose(grace) { $0.lans[0].route = .diverted(office, to: "tun0") }
        #expect(report.codes == ["vpn-captures-route"])
    }

    @Test(arguments: [true, false])
    func `an editor is told of Docker's subnet, and not of a VPN`(isUnplugged: Bool) throws {
        let grace = Machine.colleague {
            $0.route = .diverted(office, to: "docker0")
            $0.tcp = .silent
        }
        let report = try diagnose(grace) {
            $0.lans[0].route = .diverted(office, to: "docker0")
            if isUnplugged { $0.unplugged = ["docker0"] }
        }
        let text = try #require(report.findings.first?.editorText)
        #expect(text.contains("containers") && !text.contains("VPN"))
    }

    @Test func `two cards in one subnet are named only if no colleague answers`() throws {
        let dock = NetworkMap.Network(interface: "eth1", address: "10.0.0.9", subnet: office.subnet)
        let addDock = { (seen: inout Observations) in seen.lans.append(.init(network: dock)) }
        let silent = Machine.colleague { $0.tcp = .silent }
        let report = try diagnose(silent, change: addDock)
        #expect(report.codes == ["dead-route"])
        #expect(report.findings.first?.cause.contains("eth0 and eth1") == true)
        #expect(try diagnose(.colleague(), change: addDock).codes == [])
        #expect(
            try diagnose(silent, .colleague("Bo"), change: addDock).codes == ["firewall-colleague"])
    }

    @Test func `a laptop away from the office is not told to open its firewall`() throws {
        let grace = Machine.colleague {
            $0.switchOff()
            $0.route = .remote(via: "eth0")
        }
        #expect(try diagnose(grace) { $0.lans[0].beacons = .inputBlocked }.codes == [])
    }

    @Test func `a local firewall is reported instead of the faults that it causes`() throws {
        let deaf = Machine.colleague {
            $0.sendsBeacons = false
            $0.inbound = path(.link)
        }
        let view = DaemonView.daemon(cutOff: true, warning: .cannotSync)
        let report = try diagnose(deaf, view: view) { $0.lans[0].beacons = .inputBlocked }
        #expect(report.codes == ["firewall-here"])
    }

    @Test func `a firewall that admits only colleagues is not blamed`() throws {
        #expect(try diagnose(.colleague()) { $0.lans[0].beacons = .inputBlocked }.codes == [])
    }

    @Test func `colleagues who reach each other are not blamed if this machine cannot reach them`()
        throws
    {
        let grace = Machine.colleague { $0.tcp = .silent }
        let linus = Machine.colleague("Linus") { $0.tcp = .silent }
        #expect(try diagnose(grace, linus).codes == ["firewall-colleague", "firewall-colleague"])
        var view = DaemonView.daemon()
        view.add("Grace", hears: [path(.multicast, of: "Linus")])
        #expect(try diagnose(grace, linus, view: view).codes == ["firewall-here"])
    }

    @Test func `a refusal on a port that was only guessed is no finding`() throws {
        #expect(
            try diagnose(
                .colleague {
                    $0.tcp = .refused
                    $0.isPortCurrent = false
                }
            ).healthy)
    }

    @Test(arguments: [(9, "mdns-blocked"), (10, "(multicast-lost)"), (20, "multicast-lost")])
    func `low multicast loss is a note, high loss a problem, and neither blames mDNS`(
        loss: Int, code: String
    ) throws {
        let report = try diagnose(
            .colleague {
                $0.inbound = path(.multicast, loss: loss)
                $0.mdns = .missing
            })
        #expect(report.codes == [code])
        #expect(report.findings[0].lossPercent == (loss < 10 ? nil : loss))
    }

    @Test func `mDNS is not judged if discovery is off`() throws {
        #expect(
            try diagnose(.colleague { $0.mdns = .missing }) { $0.settings.usesMDNS = false }.healthy
        )
    }
}
