internal import Transport

/// A machine's firewall, and the commands that open it for Byline.
struct Firewall: Equatable {
    enum Tool: String {
        case ufw, firewalld, nftables
    }

    /// An nftables chain that filters packets to or from this machine.
    struct Chain: Equatable {
        /// The family, the table and the chain, such as `inet filter input`.
        let path: String
        /// `input` or `output`.
        let hook: String

        /// Finds the chains in a ruleset, as nft(8) lists it.
        static func all(in ruleset: String) -> [Chain] {
            let words = ruleset.split(separator: "\n").flatMap { line in
                line.prefix { $0 != "#" }.split { $0.isWhitespace || "{};".contains($0) }
            }
            var table = ""
            var chain = ""
            var chains = [Chain]()
            for (index, word) in words.enumerated() {
                let next = words.dropFirst(index + 1).prefix(3).map(String.init)
                if word == "table" { table = next.prefix(2).joined(separator: " ") }
                if word == "chain" { chain = next.first ?? "" }
                guard word == "type", next.count == 3, next.starts(with: ["filter", "hook"]),
                    ["inet ", "ip "].contains(where: table.hasPrefix)
                else { continue }
                let path = "\(table) \(chain)"
                // The path becomes part of a shell command.
                if path.allSatisfy({ $0.isLetter || $0.isNumber || " _-.".contains($0) }) {
                    chains.append(Chain(path: path, hook: next[2]))
                }
            }
            return chains
        }
    }

    static let furtherPorts = TransportConfiguration.furtherPorts

    var tool = Tool.nftables
    /// Whether Byline's profile is installed for the tool.
    var hasProfile = false
    /// The firewalld zone of the LAN's interface; nil if it is not known.
    var zone: String?
    var chains: [Chain] = []
    var isRoot = false

    static func profileOpens(_ port: UInt16) -> Bool {
        port == TransportConfiguration.usualPort || furtherPorts.contains(port)
    }

    /// Returns the commands that let a daemon on `port` receive, or else send.
    func opening(_ port: UInt16, isInput: Bool = true) -> [String] {
        let usual = TransportConfiguration.usualPort
        let mdns = GroupProbe.mdns.port
        let extra = Self.profileOpens(port) ? [] : ["\(port)/tcp"]
        func ports(range separator: String) -> [String] {
            ["\(usual)/tcp", "\(Self.further(separator))/tcp", "\(usual)/udp", "\(mdns)/udp"]
        }
        switch tool {
        case .ufw:
            let rules = (hasProfile ? ["Byline"] : ports(range: ":")) + extra
            let allow = isInput ? "ufw allow" : "ufw allow out"
            return rules.map { asRoot("\(allow) \($0)") }
                + [asRoot("\(allow) proto igmp to 224.0.0.0/4")]
        case .firewalld where isInput:
            let service = hasProfile ? "--add-service=byline" : "--add-protocol=igmp"
            let rules = ((hasProfile ? [] : ports(range: "-")) + extra).map { "--add-port=\($0)" }
            return firewalld([service] + (rules.isEmpty ? [] : [rules.joined(separator: " ")]))
        case .firewalld, .nftables:
            let own = extra.isEmpty ? "" : ", \(port)"
            let set = "'{ \(mdns), \(usual), \(Self.further("-"))\(own) }'"
            return nftables(
                ["meta l4proto '{ tcp, udp }' th dport \(set)", Self.igmp],
                hook: isInput ? "input" : "output")
        }
    }

    /// Returns the commands that open one TCP port.
    func opening(tcp port: UInt16) -> [String] {
        switch tool {
        case .ufw: [asRoot("ufw allow \(port)/tcp")]
        case .firewalld: firewalld(["--add-port=\(port)/tcp"])
        case .nftables: nftables(["tcp dport \(port)"], hook: "input")
        }
    }

    /// The commands that admit the queries of a switch that snoops on multicast.
    var admittingIGMP: [String] {
        switch tool {
        case .ufw: [asRoot("ufw allow proto igmp to 224.0.0.0/4")]
        case .firewalld: firewalld(["--add-protocol=igmp"])
        case .nftables: nftables([Self.igmp], hook: "input")
        }
    }

    /// Returns one line for each firewall that another machine may have.
    static func openingElsewhere(_ port: UInt16) -> [String] {
        [Tool.ufw, .firewalld, .nftables].map { tool in
            let commands = Firewall(tool: tool, hasProfile: true).opening(port)
            return commands.joined(separator: " && ")
        }
    }

    func asRoot(_ command: String) -> String { isRoot ? command : "sudo \(command)" }

    private static let igmp = "meta l4proto igmp"

    private static func further(_ separator: String) -> String {
        "\(furtherPorts.lowerBound)\(separator)\(furtherPorts.upperBound)"
    }

    private func firewalld(_ options: [String]) -> [String] {
        let command = "firewall-cmd --permanent" + (zone.map { " --zone=\($0)" } ?? "")
        return (options.map { "\(command) \($0)" } + ["firewall-cmd --reload"]).map(asRoot)
    }

    /// A packet must be accepted by every chain on its hook.
    private func nftables(_ matches: [String], hook: String) -> [String] {
        let found = chains.filter { $0.hook == hook }.prefix(DoctorLimits.chains).map(\.path)
        return (found.isEmpty ? ["inet filter \(hook)"] : found).flatMap { path in
            matches.map { asRoot("nft insert rule \(path) \($0) accept") }
        }
    }
}
