internal import Newsroom
internal import Replication

/// Simulated agents, two per machine, which compete for the editors' articles. Each opens a
/// session, usually an exclusive one, and claims, waits, asks and releases in it. It also
/// disconnects, reconnects, ends its session or dies.
final class AgentWorkload {
    private struct Agent {
        let id: SessionID
        let isExclusive: Bool
        /// The daemon run to which the agent is connected; nil if it has disconnected.
        var run: Int?
    }

    /// The longest lease, in milliseconds.
    static let longestLease: Int64 = 20_000
    static let name = try? Text("agent", limit: NewsroomLimits.agentBytes)
    /// The message of every agent's ask. The checker recognizes these asks by it, rather than by
    /// the attribution that it checks.
    static let message = try? Text("from an agent", limit: NewsroomLimits.messageBytes)
    private static let perHost = 2

    private unowned let simulation: Simulation
    private let articles: [ArticleID]
    private var random: SplitMix64
    /// The agents, by host index times `perHost` plus their number on the host.
    private var agents: [Int: Agent] = [:]
    private var isWorking = true

    /// - Parameter articles: The articles that the editors also work on.
    init(_ simulation: Simulation, seed: UInt64, articles: [ArticleID]) {
        self.simulation = simulation
        // Editors rarely leave an article free, so the agents also use the programs' own.
        self.articles = articles + ["draft", "notes"].compactMap { try? ArticleID($0) }
        random = SplitMix64(seed: seed ^ 0x61_6765_6e74)
    }

    /// Starts the agents of a machine.
    func begin(on host: Host) {
        for slot in slots(of: host) { scheduleNextAction(slot, host) }
    }

    /// Disconnects all agents.
    func stop() {
        isWorking = false
        for host in simulation.hosts {
            for slot in slots(of: host) { disconnect(slot, on: host) }
        }
    }

    private func slots(of host: Host) -> Range<Int> {
        host.index * AgentWorkload.perHost..<(host.index + 1) * AgentWorkload.perHost
    }

    private func scheduleNextAction(_ slot: Int, _ host: Host) {
        let pause = Int64.random(in: 100...4_000, using: &random)
        simulation.later(.milliseconds(pause)) { [weak self] in
            guard let self, isWorking else { return }
            if host.isRunning { act(slot, on: host) }
            scheduleNextAction(slot, host)
        }
    }

    private func act(_ slot: Int, on host: Host) {
        guard let agent = agents[slot] else { return connect(slot, on: host) }
        let article = articles.randomElement(using: &random) ?? articles[0]
        let release = Command.release(article, session: agent.id)
        guard agent.run == host.runs else {
            // A release needs no connection, so its session may have ended long ago.
            switch Int.random(in: 0..<4, using: &random) {
            case 0: simulation.ask(release, host)
            case 1: connect(slot, on: host)
            default: break
            }
            return
        }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<72: simulation.ask(request(for: article, in: agent.id), host)
        case 72..<84: simulation.ask(release, host)
        case 84..<92: disconnect(slot, on: host)
        case 92..<97:
            // It dies, and a new agent takes its slot.
            disconnect(slot, on: host)
            agents[slot] = nil
        default:
            agents[slot] = nil
            simulation.ask(.endSession(agent.id), host)
        }
    }

    private func request(for article: ArticleID, in session: SessionID) -> Command {
        var details = ClaimDetails(session: session)
        let choice = Int.random(in: 0..<100, using: &random)
        if choice < 60, Bool.random(using: &random) {
            details.lease = .milliseconds(
                .random(in: 1_000...AgentWorkload.longestLease, using: &random))
        }
        switch choice {
        case 0..<45: return .claim(article, details, offline: false)
        case 45..<52: return .claimAll(Array(articles.suffix(2)), details, offline: false)
        case 52..<60: return .take(article, details, offline: false, .confirmed)
        case 60..<80: return .wait(article, details, isLasting: choice < 63)
        default: return AgentWorkload.ask(for: article, in: session)
        }
    }

    /// Returns an agent's ask with the shortest time to answer.
    static func ask(for article: ArticleID, in session: SessionID) -> Command {
        let within = NewsroomLimits.minimumAskTimeout
        return .ask(article, AskParameters(message: message, within: within, session: session))
    }

    private func connect(_ slot: Int, on host: Host) {
        var agent =
            agents[slot]
            ?? Agent(
                id: SessionID(high: random.next(), low: random.next()),
                isExclusive: Int.random(in: 0..<5, using: &random) > 0)
        agent.run = host.runs
        agents[slot] = agent
        simulation.ask(
            .openSession(agent.id, agent: AgentWorkload.name, isExclusive: agent.isExclusive), host)
    }

    private func disconnect(_ slot: Int, on host: Host) {
        guard let agent = agents[slot], agent.run == host.runs, host.process != nil else { return }
        agents[slot]?.run = nil
        simulation.dispatch(.sessionClosed(agent.id), to: host)
    }
}
