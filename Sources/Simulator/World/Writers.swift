internal import Newsroom
internal import Replication

/// Editors who type, save and fail to save, each in one program with a session. They also take
/// articles over and back, claim several at once, and leave notes.
final class Writers {
    private struct Program {
        let session: SessionID
        /// The daemon run in which the session was opened.
        let run: Int
    }

    private unowned let simulation: Simulation
    private let articles: [ArticleID]
    private var random: SplitMix64
    private var programs: [Int: Program] = [:]
    private var saves = 0
    private var isWorking = true

    /// - Parameter articles: The articles that the other editors also work on.
    init(_ simulation: Simulation, seed: UInt64, articles: [ArticleID]) {
        self.simulation = simulation
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x7772_6974)
    }

    /// Starts the writer of a machine.
    func begin(on host: Host) {
        simulation.later(.milliseconds(Int64.random(in: 100...3_000, using: &random))) {
            [weak self] in
            guard let self, isWorking else { return }
            if host.isRunning { act(on: host) }
            begin(on: host)
        }
    }

    /// Closes all programs.
    func stop() {
        isWorking = false
        for host in simulation.hosts where host.process != nil {
            guard let program = programs[host.index], program.run == host.runs else { continue }
            simulation.dispatch(.sessionClosed(program.session), to: host)
        }
    }

    private func act(on host: Host) {
        guard let program = programs[host.index], program.run == host.runs else {
            let fresh = SessionID(high: random.next(), low: random.next())
            let session = programs[host.index]?.session ?? fresh
            programs[host.index] = Program(session: session, run: host.runs)
            simulation.ask(.openSession(session), host)
            return
        }
        let isTyping = host.process?.state.locks.contains {
            $0.claim.member == host.member && $0.claim.isUnsaved
        }
        guard isTyping == true, simulation.options.faults.contains(.process),
            Int.random(in: 0..<8, using: &random) == 0
        else {
            simulation.ask(command(in: program.session, on: host), host)
            return
        }
        closeLid(of: host)
    }

    /// Suspends the machine for long enough that the unsaved article is orphaned.
    private func closeLid(of host: Host) {
        simulation.announceSleep(host)
        simulation.sleep(host)
        simulation.later(.seconds(Int64.random(in: 22...40, using: &random))) { [weak self] in
            if let self, isWorking, host.isAsleep { simulation.wake(host) }
        }
    }

    private func command(in session: SessionID, on host: Host) -> Command {
        let any = articles.randomElement(using: &random) ?? articles[0]
        let held = host.process?.state.locks.map(\.claim).filter { $0.member == host.member } ?? []
        let own = held.randomElement(using: &random)?.article ?? any
        // Scripts report without a session.
        let reporter = Int.random(in: 0..<4, using: &random) == 0 ? nil : session
        var details = ClaimDetails(session: session)
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<15: return .claim(any, details, offline: false)
        case 15..<20:
            details.resumes = lastClaim(of: any, on: host)
            return .claim(any, details, offline: false)
        case 20..<55: return .reportChanges(own, ChangeReport(.unsaved, session: reporter))
        case 55..<60: return .reportChanges(own, ChangeReport(.possiblyUnsaved, session: reporter))
        case 60..<63: return .reportChanges(own, ChangeReport(.unchanged, session: reporter))
        case 63..<75: return save(own, under: lastClaim(of: own, on: host), in: reporter)
        case 75..<87:
            details.skipsYield = Int.random(in: 0..<5, using: &random) == 0
            details.takesBack = Int.random(in: 0..<3, using: &random) == 0
            return .take(any, details, offline: false, .confirmed)
        case 87..<92: return .claimAll(articles, details, offline: false)
        case 92..<96: return .releaseAll(held.map(\.article), note: any.text)
        case 96: return .setFolders(Bool.random(using: &random) ? [any.text] : [], reporter)
        default: return .setAway(Bool.random(using: &random) ? any.text : nil)
        }
    }

    private func lastClaim(of article: ArticleID, on host: Host) -> StampID? {
        host.process?.state.lockTable.contests[article]?.contenders[host.member]?.claim.id
    }

    private func save(
        _ article: ArticleID, under claim: StampID?, in session: SessionID?
    ) -> Command {
        saves += 1
        let revision = try? Text("w\(saves)", limit: NewsroomLimits.revisionBytes)
        let state: Changes.State = Int.random(in: 0..<6, using: &random) == 0 ? .unsaved : .saved
        let changes = ChangeReport(state, session: session)
        return .saved(article, SaveReport(revision: revision, claim: claim, changes: changes))
    }
}

/// Responds to yield requests. A program saves in time, saves too late, reports that it cannot
/// save, or hangs.
extension Writers: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard isWorking, case .performs(let host, .notify(.yield(let lock, _))) = observation
        else { return }
        let session = programs[host.index]?.session
        let (command, pause): (Command, ClosedRange<Int64>)
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<5: (command, pause) = (save(lock.article, under: lock.id, in: session), 1...500)
        case 5: (command, pause) = (save(lock.article, under: lock.id, in: session), 4_000...8_000)
        case 6..<8:
            let report = ChangeReport(.unsaved, session: session, cannotSave: true)
            (command, pause) = (.reportChanges(lock.article, report), 1...500)
        default: return
        }
        simulation.later(.milliseconds(Int64.random(in: pause, using: &random))) { [weak self] in
            if let self, isWorking, host.isRunning { self.simulation.ask(command, host) }
        }
    }
}
