internal import Newsroom

/// Simulated client programs, two per machine, which can have the same article open. Each opens a
/// session and claims articles in it. It then disconnects, ends the session or reconnects, possibly
/// after the daemon has restarted.
final class Programs: Workload {
    private final class Program {
        var session: Int64?
        /// The daemon run to which the program last connected.
        var run = 0
        var isOpen = false
    }

    let runner: StepRunner
    private let articles: [ArticleID]
    var random: SplitMix64

    /// - Parameter articles: The articles that the editors also work on.
    init(_ runner: StepRunner, _ seed: UInt64, _ articles: [ArticleID]) {
        self.runner = runner
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x7461_6273)
    }

    func begin(on host: Host) {
        for program in [Program(), Program()] {
            repeatAct(on: host, every: 200...8_000) { $0.act(program, on: host) }
        }
    }

    private func act(_ program: Program, on host: Host) {
        guard let session = program.session, program.run == host.runs else {
            return open(program, on: host)
        }
        guard program.isOpen else {
            // Usually it reconnects too late to keep its claims.
            if Int.random(in: 0..<4, using: &random) == 0 { open(program, on: host) }
            return
        }
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<60: runner.act(.claim, host, article(), .value(.session, session))
        case 60..<85:
            program.isOpen = false
            runner.act(.close, host, nil, .value(.session, session))
        case 85..<92:
            program.session = nil
            runner.act(.end, host, nil, .value(.session, session))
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
    private func open(_ program: Program, on host: Host) {
        let last = Bool.random(using: &random) ? program.session : nil
        let session = last ?? runner.newSession()
        program.session = session
        program.run = host.runs
        program.isOpen = true
        runner.act(.open, host, nil, .value(.session, session))
    }
}
