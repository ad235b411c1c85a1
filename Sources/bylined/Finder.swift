internal import Discovery
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Newsroom
internal import Replication
internal import ServiceLifecycle
internal import Synchronization
internal import Wire

/// Passes the newsroom's daemons that mDNS finds to the node. It sends one limited batch per tick,
/// because anyone on the network can announce thousands of services.
final class Finder: Service, Sendable {
    private struct Findings {
        var state = DiscoveryState.off
        /// The services that the node has not accepted yet, by name.
        var news: [String: DiscoveredService] = [:]
        /// Whether a delivery to the node is scheduled.
        var isDue = false
    }

    private let node: NodeActor
    private let newsroom: NewsroomTag
    private let member: MemberTag
    private let port: UInt16
    private let options: NetworkOptions
    private let logger: Logger
    private let findings = Mutex(Findings())

    /// Creates a service that advertises a daemon listening on `port` and browses for others.
    init(
        node: NodeActor, newsroom: NewsroomID, member: MemberID, port: UInt16,
        options: NetworkOptions, logger: Logger
    ) {
        self.node = node
        self.port = port
        self.options = options
        self.logger = logger
        self.newsroom = NewsroomTag(newsroom)
        self.member = MemberTag(member, in: newsroom)
    }

    /// The name of the discovery backend in use.
    var backend: String {
        switch findings.withLock({ $0.state }) {
        case .off: "off"
        case .running(let backend): backend.rawValue
        case .waiting: "waiting"
        }
    }

    func run() async throws {
        let discovery = Discovery(
            mode: options.discovery,
            advertisement: Advertisement(
                newsroomTag: "\(newsroom)", memberTag: "\(member)", port: port),
            interfaces: options.interfaces, logger: logger
        ) { self.take($0) }
        discovery.start()
        try? await gracefulShutdown()
        // Stopping may block on avahi-daemon, so it must not run on a cooperative thread.
        try? await NIOThreadPool.singleton.runIfActive(eventLoop: node.eventLoop) {
            discovery.stop()
        }.get()
    }

    private func take(_ event: DiscoveryEvent) {
        let isFirst = findings.withLock { findings in
            switch event {
            case .stateChanged(let new): findings.state = new
            case .found(let service)
            where service.newsroomTag == "\(newsroom)" && service.memberTag != "\(member)":
                findings.news[service.name] = service
            // The address book drops unresponsive addresses by itself.
            case .found(let service): findings.news[service.name] = nil
            case .lost(let name): findings.news[name] = nil
            }
            guard !findings.news.isEmpty, !findings.isDue else { return false }
            findings.isDue = true
            return true
        }
        if isFirst { tellSoon() }
    }

    private func tellSoon(_ pause: Span = NewsroomLimits.tick) {
        node.eventLoop.scheduleTask(in: .milliseconds(pause.milliseconds)) { self.tell() }
    }

    /// Passes one tick's batch of randomly chosen services to the node. The rest stay queued,
    /// because the colleague that a joining machine needs may be among thousands of fake services.
    private func tell() {
        let news = findings.withLock { $0.news.values.shuffled() }
            .prefix(DaemonLimits.servicesAtOnce)
        let taken = node.assumeIsolated { $0.discovered(Array(news)) }
        let isMore = findings.withLock { findings in
            for service in taken where findings.news[service.name] == service {
                findings.news[service.name] = nil
            }
            findings.isDue = !findings.news.isEmpty
            return findings.isDue
        }
        if isMore {
            tellSoon(taken.count < news.count ? DaemonLimits.crowdedPause : NewsroomLimits.tick)
        }
    }
}
