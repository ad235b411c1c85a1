public import ArgumentParser
public import Discovery
public import Newsroom
internal import Transport

/// The options for reaching other daemons.
struct NetworkOptions: ParsableArguments {
    @Option(
        name: .customLong("interface"), parsing: .singleValue,
        help: ArgumentHelp(
            """
            A network interface to use. Can be repeated. Default: all that are up, or the \
            \(TransportLimits.interfaces) most likely to reach colleagues if there are more.
            """,
            valueName: "name"))
    var interfacesOrAliases: [String] = []

    /// The interfaces by their own names, as mDNS and routes know them.
    var interfaces: [String] { interfacesOrAliases.map(TransportConfiguration.interface(named:)) }

    @Option(
        help: """
            The TCP port to listen on; 0 lets the system choose. Default: \
            \(LinkPorts.defaultDescription).
            """)
    var port: UInt16?

    @Option(
        name: .customLong("peer"), parsing: .singleValue,
        help: ArgumentHelp(
            "Another daemon to connect to if multicast is blocked. Can be repeated.",
            valueName: "host:port"))
    var peers: [Endpoint] = []

    @Option(
        help: "How to discover other daemons: auto, avahi (the system's service), embedded or off.")
    var discovery = DiscoveryMode.auto
}

extension DiscoveryMode: ExpressibleByArgument {}

extension Endpoint: ExpressibleByArgument {
    /// Parses `HOST:PORT` or `[IPV6]:PORT`.
    public init?(argument: String) {
        self.init(argument)
    }
}
