public import ArgumentParser
public import Newsroom
public import Simulator

/// The options shared by all seeds.
struct RunOptions: ParsableArguments {
    @Option(name: .long, help: "The number of initial members, 2 to 12. Random by default.")
    var nodes: Int?

    @Option(name: .long, help: "Minutes of faults, at most 1440. Random by default.")
    var minutes: Double?

    @Option(
        name: .long,
        help: "The faults to inject: none, network, process, disk, identity, byzantine, all.")
    var faults: [FaultList] = []

    @Option(name: .long, help: "The lock policy: advisory or quorum.")
    var policy = LockPolicy.advisory

    @Option(
        name: .long,
        help: "The signature scheme: hash, ed25519, or mixed (ed25519 for every 16th seed).")
    var signatures = SignatureChoice.mixed

    @Flag(name: .long, help: "Also simulate programs that open and close sessions.")
    var sessions = false

    @Flag(name: .long, help: "Also simulate waiting in line, asking, answering and giving.")
    var queue = false

    @Flag(
        name: .long,
        help: "Also simulate typing, saves and failed saves. Implies --sessions --queue.")
    var writers = false

    @Flag(
        name: .long,
        help: "Also simulate agents with exclusive sessions and leases. Implies --sessions --queue."
    )
    var agents = false

    @Flag(name: .long, help: "Also keep and sync journals of lock changes.")
    var history = false

    @Flag(name: .long, help: "Start with a newsroom just upgraded from storage format 1.")
    var upgraded = false

    @Flag(
        name: .long,
        help: "Simulate a hub, a remote site and an editor with several daemons (advisory only).")
    var sites = false

    @Flag(name: .long, help: "Simulate an ordinary week in a small office instead of faults.")
    var week = false

    @Flag(name: .long, help: "Simulate a year with holidays and staff turnover instead of faults.")
    var year = false

    @Flag(name: .long, help: "Let each seed choose its policy and workload.")
    var mixed = false

    @Flag(
        name: .long,
        help: "List each seed's hash of all packets, answers, events, records and journal tasks.")
    var hashes = false

    func validate() throws {
        let workloads = [sessions, queue, writers, agents, history, upgraded, sites, week, year]
        if mixed && (workloads.contains(true) || policy != .advisory) {
            throw ValidationError("--mixed cannot be combined with --policy or a workload")
        }
        if sites, policy != .advisory || upgraded || week || year || nodes != nil {
            throw ValidationError(
                "--sites cannot be combined with --policy quorum, --upgraded, --week, --year or "
                    + "--nodes")
        }
        let hasFaultOptions =
            sessions || queue || writers || agents || minutes != nil || faultKinds != .all
        if week || year, hasFaultOptions {
            throw ValidationError(
                "--\(week ? "week" : "year") cannot be combined with --sessions, --queue, "
                    + "--writers, --agents, --minutes or --faults")
        }
        if year, week || nodes ?? 0 > 10 {
            throw ValidationError("--year cannot be combined with --week, or with over 10 nodes")
        }
        if let nodes, !(2...12).contains(nodes) {
            throw ValidationError("--nodes \(nodes): must be between 2 and 12")
        }
        if let minutes, !(minutes > 0 && minutes <= 1_440) {
            throw ValidationError("--minutes \(minutes): must be above 0 and at most 1440")
        }
    }

    /// The selected kinds of fault. The default is all.
    var faultKinds: FaultKinds {
        faults.isEmpty ? .all : faults.reduce(into: []) { $0.formUnion($1.kinds) }
    }

    func options(seed: UInt64) -> Options {
        var options = Options(seed: seed, policy: policy, faults: faultKinds)
        options.nodes = nodes
        options.minutes = minutes
        options.hasSessions = sessions
        options.hasLines = queue
        options.hasWriters = writers
        options.hasAgents = agents
        options.hasHistory = history
        options.isUpgraded = upgraded
        options.hasSites = sites
        options.isWorkingWeek = week
        options.isWorkingYear = year
        options.hashesEffects = hashes
        options.signatures = signatures.signatures(seed: seed)
        if mixed { Self.mix(&options) }
        return options
    }

    private static func mix(_ options: inout Options) {
        var random = SplitMix64(seed: options.seed ^ 0x6d69_7865)
        options.policy = Bool.random(using: &random) ? .advisory : .quorum
        switch Int.random(in: 0..<20, using: &random) {
        case 0..<3:
            options.hasSessions = true
            options.hasLines = true
        case 3..<6: options.hasWriters = true
        case 6..<9: options.hasAgents = true
        case 9: options.hasHistory = true
        case 10: options.isUpgraded = true
        case 11: options.isWorkingWeek = true
        case 12..<17: options.hasSites = options.policy == .advisory
        default: break
        }
    }

    /// The equivalent command-line arguments, for a worker process or for display.
    var commandLineArguments: [String] {
        var words = mixed ? ["--mixed"] : ["--policy", policy.rawValue]
        words += ["--faults", FaultList(kinds: faultKinds).text]
        if let nodes { words += ["--nodes", "\(nodes)"] }
        if let minutes { words += ["--minutes", "\(minutes)"] }
        if sessions { words.append("--sessions") }
        if queue { words.append("--queue") }
        if writers { words.append("--writers") }
        if agents { words.append("--agents") }
        if history { words.append("--history") }
        if week { words.append("--week") }
        if year { words.append("--year") }
        if upgraded { words.append("--upgraded") }
        if sites { words.append("--sites") }
        if hashes { words.append("--hashes") }
        return words + ["--signatures", signatures.rawValue]
    }

    /// Returns the command that replays one seed with a trace.
    func replay(seed: UInt64) -> String {
        (["simulate", "--seed", "\(seed)"] + commandLineArguments + ["--trace"]).joined(
            separator: " ")
    }
}

extension LockPolicy: ExpressibleByArgument {}

extension PlantedBug: ExpressibleByArgument {}

/// How a seed's statements are signed.
enum SignatureChoice: String, CaseIterable, ExpressibleByArgument {
    case hash
    case ed25519
    case mixed

    func signatures(seed: UInt64) -> Signatures {
        switch self {
        case .hash: .keyedHash
        case .ed25519: .ed25519
        case .mixed: seed.isMultiple(of: 16) ? .ed25519 : .keyedHash
        }
    }
}

/// A comma-separated list of kinds of fault.
struct FaultList: ExpressibleByArgument {
    let kinds: FaultKinds

    private static let names: [(name: String, kinds: FaultKinds)] = [
        ("network", .network), ("process", .process), ("disk", .disk), ("identity", .identity),
        ("byzantine", .byzantine),
    ]

    init(kinds: FaultKinds) { self.kinds = kinds }

    init?(argument: String) {
        var kinds: FaultKinds = []
        let all = FaultList.names + [("none", .none), ("all", .all)]
        for word in argument.split(separator: ",", omittingEmptySubsequences: false) {
            guard let known = all.first(where: { $0.name == word }) else { return nil }
            kinds.formUnion(known.kinds)
        }
        self.kinds = kinds
    }

    var text: String {
        if kinds == .all { return "all" }
        let names = FaultList.names.filter { kinds.contains($0.kinds) }.map(\.name)
        return names.isEmpty ? "none" : names.joined(separator: ",")
    }
}
