internal import BylineClient
internal import Transport

/// Everything that the doctor has seen, as plain data. `Diagnosis` draws the conclusions.
struct Observations {
    enum Membership: Equatable {
        case member
        case notJoined
        /// A daemon would refuse the home, with this message.
        case unusable(String)
    }

    /// The state of the home's disk, apart from its free space.
    enum Disk {
        case working
        /// The file system is mounted read-only.
        case readOnly
        /// The home's permissions or attributes forbid writing.
        case notWritable
        case stalled
    }

    enum Daemon {
        case running(DaemonView)
        case absent
        /// It accepts requests, but does not answer them.
        case hung(pid: Int32?)
        /// Another program answers, or the answer is invalid.
        case failed(String)
    }

    /// A LAN, and what this machine's firewall and routes do to Byline's traffic on it.
    struct LAN {
        let network: NetworkMap.Network
        var beacons: GroupProbe.Passage?
        var mdns: GroupProbe.Passage?
        /// The route to the network's other addresses.
        var route: NetworkMap.Route?
    }

    /// The result of probing the default gateways.
    struct Router {
        var answers = false
        /// Whether this machine's firewall stopped a probe.
        var isBlocked = false
        var networks: [LocalNetwork] = []
    }

    /// A configured peer that does not answer.
    struct SilentPeer {
        let address: String
        let host: String
        let route: NetworkMap.Route
    }

    let home: HomeLocation
    /// Whether the home belongs to the always-on member, whose daemon is a system service.
    var isAlwaysOn = false
    /// When the examination began.
    var now = Timestamp(milliseconds: 0)
    var settings = NetworkSettings()
    var membership = Membership.member
    var daemon = Daemon.absent
    /// The machine on which the home's daemon last ran, unless it is this one.
    var lastMachine: String?
    var isHomeLocked = false
    /// The free space on the home's disk; nil if the disk does not answer.
    var freeBytes: UInt64?
    var disk = Disk.working
    var folders = FolderSurvey()
    /// The UDP ports of the beacons and of mDNS, if another program has them.
    var takenBeaconPort: TakenPort?
    var takenMDNSPort: TakenPort?

    /// One entry for each interface that leads to a LAN.
    var lans: [LAN] = []
    var tunnels: [String] = []
    /// The interfaces that have no carrier.
    var unplugged: [String] = []
    var router = Router()
    /// The networks that count as the office.
    var knownNetworks: [LocalNetwork] = []
    var firewall = Firewall()
    /// The outcome of connecting to the local daemon at this machine's LAN address.
    var ownPort: PortProbe.Outcome?
    /// The other machines from which beacons with this member's key arrive.
    var ownKeyHosts: [String] = []
    /// The machines on which other daemons run, if this newsroom has no other member.
    var otherNewsroomHosts: [String] = []
    /// The other members or, before joining, the daemons that announce themselves.
    var machines: [Machine] = []
    /// The hosts that repeat the mDNS records of daemons on another network.
    var reflectors: [String] = []
    var silentPeers: [SilentPeer] = []

    var view: DaemonView? {
        if case .running(let view) = daemon { view } else { nil }
    }

    var warnings: [DaemonWarning] { view?.status.warningDetails ?? [] }

    func warning(_ codes: WarningCode...) -> DaemonWarning? {
        warnings.first { codes.contains($0.code) }
    }

    /// Whether the machine is behind a router that is not the office's, as far as it knows one.
    var isAway: Bool {
        !knownNetworks.isEmpty && !router.networks.isEmpty
            && !router.networks.contains(where: knownNetworks.contains)
    }

    /// The LANs that the daemon is configured to use.
    var usedLANs: [LAN] { lans.filter { settings.uses($0.network.interface) } }
}
