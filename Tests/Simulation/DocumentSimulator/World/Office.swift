internal import BylineClient
internal import Documents
internal import Newsroom
internal import NewsroomAPI
internal import Simulator

/// The world of one run: the real daemons, and the machines, files and people around them.
final class Office {
    let scenario: Scenario
    let bug: DocumentInvariant?
    let newsroom: SimulatedNewsroom
    private(set) var machines: [Machine] = []
    var texts = Texts()
    var random: SplitMix64
    var record = Record()
    /// The text on git's server.
    var pushed = Texts.template
    var isOpenInWord = false
    private(set) var violation: (invariant: DocumentInvariant, text: String)?
    /// The hash of the documents' effects so far; nil unless the run computes it.
    var effects: Mixer?
    private var counter = 0
    private let trace: ((String) -> Void)?

    init(_ scenario: Scenario, bug: DocumentInvariant?, trace: ((String) -> Void)?) {
        self.scenario = scenario
        self.bug = bug
        self.trace = trace
        random = SplitMix64(seed: scenario.timing)
        newsroom = SimulatedNewsroom(
            seed: scenario.timing, members: scenario.programs.count,
            policy: scenario.isQuorum ? .quorum : .advisory)
        let server = Directory()
        machines = scenario.programs.indices.map {
            Machine($0, in: self, directory: scenario.storage.isCopy ? Directory() : server)
        }
        newsroom.onAnnouncement = { [unowned self] in machines[$0].hear($1, ProgramView($2)) }
        every(.milliseconds(500)) { [unowned self] in
            checkWriters()
            recordOpenings()
        }
        guard scenario.storage == .syncthing else { return }
        let pause = Duration.milliseconds(Int.random(in: 1_000...10_000, using: &random))
        every(pause) { [unowned self] in syncthing() }
    }

    func end() {
        newsroom.end()
        for machine in machines { machine.end() }
        machines = []
    }

    var now: Duration { newsroom.now }
    var clock: ClockReading { ClockReading(monotonic: now, wall: newsroom.wallTime) }

    func nextNumber() -> Int {
        counter += 1
        return counter
    }

    func run(_ time: Duration) { if violation == nil { newsroom.run(time) } }

    /// The delay between two system calls, or of a message on one machine.
    func latency() -> Duration {
        .microseconds(
            Int.random(in: 100...(random.next() % 16 == 0 ? 30_000 : 2_000), using: &random))
    }

    private func every(_ pause: Duration, _ work: @escaping () -> Void) {
        newsroom.later(pause) { [unowned self] in
            work()
            every(pause, work)
        }
    }

    func log(_ machine: Int, _ text: @autoclosure () -> String) {
        trace?("\(Int(now / .milliseconds(1))) \(machine) \(text())")
    }

    /// These checks identify a save by its text, which a return to an earlier text defeats.
    var exemptions: [DocumentInvariant] {
        guard record.hasReverted else { return [] }
        return [.savedIsTrue, .noTextIsLost, .noFalseAlarm, .oneWriter, .conflictStays]
    }

    func fail(_ invariant: DocumentInvariant, _ text: String) {
        guard violation == nil, !exemptions.contains(invariant) else { return }
        violation = (invariant, "at \(Int(now / .milliseconds(1))) ms: \(text)")
        trace?("\(invariant.rawValue) \(text)")
    }

    func machine(of holder: Holder) -> Machine? { machines.first { $0.member == holder.member } }

    var result: DocumentRun.Result {
        let lock = machines.first(where: \.isReachable)?.lock(of: Directory.article)
        return DocumentRun.Result(
            alerts: machines.map { $0.alerts.map(\.alert) },
            holder: lock.flatMap { machine(of: $0.holder)?.index },
            isUnsaved: lock?.changes?.state.isUnsaved == true, forks: record.forks,
            rivals: machines.map(rivals), permissions: record.permissions,
            isBlocked: machines.map { $0.program?.isBlocked == true },
            windows: machines.map { $0.program.map { ($0.text, $0.isReadOnly) } },
            versions: machines.map(\.versions), fileEvents: machines[0].fileEvents)
    }

    private func rivals(on machine: Machine) -> [DocumentRun.Rival] {
        guard let view = conflictView(on: machine) else { return [] }
        return view.rivals.map {
            DocumentRun.Rival(
                text: Texts.text(of: $0.revision), base: Texts.text(of: view.base(of: $0)),
                label: $0.label(now: Timestamp(since1970: clock.wall)))
        }
    }

    /// Brings everybody back, and then ends all work.
    func comeToRest() {
        for machine in machines { machine.returnToOffice() }
        run(.seconds(40))
        checkOpenDocuments()
        for act in [Scenario.Act.close, .agentReleases] {
            for machine in machines {
                machine.perform(act)
                run(.seconds(1))
            }
        }
        for machine in machines { machine.leaveLine() }
        run(.seconds(6))
        checkLocksAtRest { $0.lasting == true }
        for machine in machines where machine.hasTaken { machine.perform(.release) }
        for machine in machines + machines where scenario.storage == .git {
            machine.perform(.pull)
            run(.seconds(1))
        }
        run(.seconds(45))
        checkLocksAtRest { _ in true }
        checkTextsAtRest()
        checkMarkerlessSavesAtRest()
        resolveConflictsAtRest()
    }
}
