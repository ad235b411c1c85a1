import BylineClient
import Newsroom

@testable import Doctor
@testable import Transport

let office = NetworkMap.Network(interface: "eth0", address: "10.0.0.1", subnet: "10.0.0.0/24")

func path(
    _ via: PathKind, of member: String = "", linked: Bool = true, dialFails: Bool = false,
    loss: Int? = nil
) -> MemberPath {
    MemberPath(member: member, via: via, linked: linked, dialFails: dialFails, multicastLoss: loss)
}

extension Machine {
    /// A colleague on the office's LAN with whom everything works, unless `change` breaks it.
    static func colleague(_ name: String = "Grace", _ change: (inout Machine) -> Void = { _ in })
        -> Machine
    {
        var machine = Machine(
            name: name, member: name, address: Endpoint(host: "10.0.0.2", port: 7_947),
            isPortCurrent: true, route: .direct(office), tcp: .open, udp: .refused,
            neighbour: .answers, sendsBeacons: true, mdns: .unicast, isHere: true,
            inbound: path(.multicast), outbound: path(.multicast))
        change(&machine)
        return machine
    }

    /// Removes every sign of the machine.
    mutating func switchOff() {
        tcp = .unreachable
        udp = .unreachable
        neighbour = .unanswered
        sendsBeacons = false
        mdns = .missing
        isHere = false
        inbound = path(.unheard, linked: false)
        outbound = nil
    }
}

extension DaemonView {
    static func daemon(cutOff: Bool = false, warnings: [String] = []) -> DaemonView {
        var view = DaemonView(
            status: Status(
                newsroom: "", name: "Gazette", policy: "advisory",
                identity: Identity(member: "Ada", editor: "Ada", device: "laptop"), peers: 1,
                members: 2, cutOff: cutOff, discovery: "embedded", stateDigest: "", lamport: 1,
                version: Version.current, instance: "", pid: 1, port: 7_947,
                board: BoardStatus(url: nil), warnings: warnings, counters: [:]))
        view.status.warningDetails = warnings.map { DaemonWarning(.init(rawValue: "new"), $0) }
        return view
    }

    static func daemon(cutOff: Bool = false, warning code: WarningCode) -> DaemonView {
        var view = daemon(cutOff: cutOff, warnings: ["any words"])
        view.status.warningDetails = [DaemonWarning(code, "any words")]
        return view
    }

    mutating func add(_ name: String, clockLead: Int64 = 0, hears: [MemberPath]? = nil) {
        links.append(
            MemberLinks(
                holder: Holder(member: name, editor: name, device: "laptop", isSelf: false),
                state: .here, version: nil, addresses: [], clockLead: clockLead, cloned: false,
                unsynced: false, hears: hears))
    }
}

/// Diagnoses a healthy machine with these colleagues, after `change`.
func diagnose(
    _ machines: Machine..., view: DaemonView = .daemon(),
    change: (inout Observations) -> Void = { _ in }
) throws -> DoctorReport {
    var seen = Observations(
        home: try HomeLocation(home: "/home"), daemon: .running(view), freeBytes: 1 << 30,
        lans: [.init(network: office, beacons: .open, mdns: .open, route: .direct(office))],
        ownPort: .open, machines: machines)
    change(&seen)
    return Diagnosis(of: seen).report
}

extension DoctorReport {
    /// The codes of all findings, with those of notes in parentheses.
    var codes: [String] { findings.map { $0.severity == .note ? "(\($0.code))" : $0.code } }
}
