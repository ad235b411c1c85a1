internal import Newsroom

/// Simulated client programs, two per machine, which can have the same article open. Each opens a
/// session and claims articles in it. It then disconnects, ends the session or reconnects, possibly
/// after the daemon has restarted.
final class Programs {
    private struct Tab {
        let id: SessionID
        /// The daemon run to which the program last connected.
        var run: Int
        var isOpen: Bool
    }

    /// Identifies one program on one host.
    private struct ProgramSlot: Hashable {
        let host: Int
        let place: Int
    }

    private unowned let simulation: Simulation
    private let articles: [ArticleID]
    private var random: SplitMix64
    private var tabs: [ProgramSlot: Tab] = [:]
    private var isWorking = true

    /// - Parameter articles: The articles that the editors also work on.
    init(_ simulation: Simulation, seed: UInt64, articles: [ArticleID]) {
        self.simulation = simulation
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x7461_6273)
    }

    /// Starts the programs of a machine.
    func begin(on host: Host) {
        for place in 0..<2 { scheduleNextAction(ProgramSlot(host: host.index, place: place), host) }
    }

    private func scheduleNextAction(_ seat: ProgramSlot, _ host: Host) {
        let pause = Int64.random(in: 200...8_000, using: &random)
        simulation.later(.milliseconds(pause)) { [weak self] in
            guard let self, isWorking else { return }
            if host.isRunning { act(seat, on: host) }
            scheduleNextAction(seat, host)
        }
    }

    /// Closes all programs.
    func stop() {
        isWorking = false
        for host in simulation.hosts {
            for place in 0..<2 { close(ProgramSlot(host: host.index, place: place), on: host) }
        }
    }

    private func act(_ seat: ProgramSlot, on host: Host) {
        guard let tab = tabs[seat], tab.run == host.runs else {
            return open(tabs[seat]?.id, seat, on: host)
        }
        guard tab.isOpen else {
            // Usually it reconnects too late to keep its claims.
            if Int.random(in: 0..<4, using: &random) == 0 { open(tab.id, seat, on: host) }
            return
        }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<60:
            let details = ClaimDetails(session: tab.id)
            simulation.ask(.claim(article(), details, offline: false), host)
        case 60..<85: close(seat, on: host)
        case 85..<92:
            tabs[seat] = nil
            simulation.ask(.endSession(tab.id), host)
        default: break  // The editor only reads.
        }
    }

    /// Returns a random article. Half of the time it is one that no editor uses, so only sessions
    /// release it.
    private func article() -> ArticleID {
        let own = try? ArticleID("draft")
        let others = articles.randomElement(using: &random) ?? articles[0]
        return Bool.random(using: &random) ? own ?? others : others
    }

    /// Reopens the previous session or opens a new one.
    private func open(_ last: SessionID?, _ seat: ProgramSlot, on host: Host) {
        let isBack = Bool.random(using: &random)
        let new = SessionID(high: random.next(), low: random.next())
        let id = isBack ? last ?? new : new
        tabs[seat] = Tab(id: id, run: host.runs, isOpen: true)
        simulation.ask(.openSession(id), host)
    }

    private func close(_ seat: ProgramSlot, on host: Host) {
        guard let tab = tabs[seat], tab.isOpen, tab.run == host.runs, host.process != nil else {
            return
        }
        tabs[seat]?.isOpen = false
        simulation.dispatch(.sessionClosed(tab.id), to: host)
    }
}
