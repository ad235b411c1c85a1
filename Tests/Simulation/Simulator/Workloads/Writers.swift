internal import Newsroom
internal import Replication

/// Editors who type, save and fail to save, each in one program with a session. They also take
/// articles over and back, claim several at once, and leave notes.
final class Writers: Workload {
    private struct Program {
        let session: Step.Word
        /// The daemon run in which the session was opened.
        let run: Int
    }

    let runner: StepRunner
    private let articles: [ArticleID]
    var random: SplitMix64
    private var programs: [Int: Program] = [:]

    /// - Parameter articles: The articles that the other editors also work on.
    init(_ runner: StepRunner, _ seed: UInt64, _ articles: [ArticleID]) {
        self.runner = runner
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x7772_6974)
    }

    func begin(on host: Host) {
        repeatAct(on: host, every: 100...3_000) { $0.act(on: host) }
    }

    private func act(on host: Host) {
        guard let program = programs[host.index], program.run == host.runs else {
            let session = programs[host.index]?.session ?? .value(.session, runner.newSession())
            programs[host.index] = Program(session: session, run: host.runs)
            return runner.act(.open, host, nil, session)
        }
        guard host.heldClaims.contains(where: \.isUnsaved),
            runner.simulation.options.faults.contains(.process),
            Int.random(in: 0..<8, using: &random) == 0
        else { return work(in: program.session, on: host) }
        // Suspend the machine for long enough that the unsaved article is orphaned.
        runner.perform(.machine(.sleep), [.host(host), .flag(.announced)])
        runner.later(.random(in: 22...40, using: &random) * 1_000, self) {
            $0.runner.perform(.machine(.wake), [.host(host)])
        }
    }

    private func work(in session: Step.Word, on host: Host) {
        let any = articles.randomElement(using: &random) ?? articles[0]
        let held = host.heldClaims.map(\.article)
        let own = held.randomElement(using: &random) ?? any
        // Scripts report without a session.
        let reporter = oneIn(4) ? nil : session
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<15: runner.act(.claim, host, any, session)
        case 15..<20: runner.act(.claim, host, any, session, .flag(.resumes))
        case 20..<55: runner.act(.report, host, own, reporter, .flag(.unsaved))
        case 55..<60: runner.act(.report, host, own, reporter, .flag(.possibly))
        case 60..<63: runner.act(.report, host, own, reporter)
        case 63..<75: save(own, under: nil, in: reporter, on: host)
        case 75..<87:
            runner.act(
                .take, host, any, session, .flag(.now, if: oneIn(5)), .flag(.back, if: oneIn(3)))
        case 87..<92:
            runner.perform(
                .editor(.claim),
                [.host(host), .flag(.all), session] + articles.map(Step.Word.article))
        case 92..<96:
            runner.perform(
                .editor(.release),
                [.host(host), .flag(.all), .flag(.note)] + held.map(Step.Word.article))
        case 96: runner.act(.folders, host, oneIn(2) ? any : nil, reporter)
        default: runner.act(.away, host, oneIn(2) ? any : nil)
        }
    }

    /// - Parameter claim: The claim under which the program saves; nil for the latest one.
    private func save(
        _ article: ArticleID, under claim: StampID?, in session: Step.Word?, on host: Host
    ) {
        let older = claim == host.lastClaim(of: article) ? nil : claim
        runner.act(
            .save, host, article, session, .value(.revision, runner.newRevision()),
            older.map { .value(.claim, Int64($0.lamport.value)) }, .flag(.unsaved, if: oneIn(6)))
    }

    private func oneIn(_ count: Int) -> Bool { Int.random(in: 0..<count, using: &random) == 0 }
}

/// Responds to yield requests. A program saves in time, saves too late, reports that it cannot
/// save, or hangs.
extension Writers: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .performs(let host, .notify(.yield(let lock, _))) = observation else { return }
        let session = programs[host.index]?.session
        let choice = Int.random(in: 0..<10, using: &random)
        guard choice < 8 else { return }
        runner.later(.random(in: choice == 5 ? 4_000...8_000 : 1...500, using: &random), self) {
            guard choice > 5 else {
                return $0.save(lock.article, under: lock.id, in: session, on: host)
            }
            $0.runner.act(.report, host, lock.article, session, .flag(.unsaved), .flag(.failed))
        }
    }
}
