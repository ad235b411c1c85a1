import Newsroom
import Redux
import Synchronization
import Wire

@testable import Simulator

/// Records every machine's replies, announcements and actions for a test to inspect.
final class ClusterLog: Checker {
    struct Answer {
        let to: RequestID
        let reply: Reply
    }

    private var answers: [Int: [Answer]] = [:]
    private var announcements: [Int: [Announcement]] = [:]
    private var records: [Int: RunRecord] = [:]
    private(set) var messages: [String: Int] = [:]
    /// The messages on links by kind, counted once for each link.
    private(set) var linkCopies: [String: Int] = [:]
    /// The entries in those messages.
    private(set) var entryCopies = 0
    private(set) var dials = 0
    private(set) var surveys = 0

    func answers(of index: Int) -> [Answer] { answers[index] ?? [] }

    func announcements(of index: Int) -> [Announcement] { announcements[index] ?? [] }

    func recorded(by index: Int) -> [RecordLine<TimedAction, KeyUse>] {
        records[index]?.lines ?? []
    }

    /// Starts recording a machine's next run.
    func recorder(of host: Host) -> Recorder<TimedAction, KeyUse> {
        let record = RunRecord()
        records[host.index] = record
        return Recorder(ClusterLog.format, of: "node \(host.index)") { record.add($0) }
    }

    static let format = RecordFormat(name: "simulated run", version: 1)

    func forgetTraffic() {
        messages = [:]
        linkCopies = [:]
        entryCopies = 0
        dials = 0
    }

    func observe(_ observation: Observation, in simulation: Simulation) {
        if case .performs(let host, let effect) = observation { record(effect, host.index) }
    }

    private func record(_ effect: Effect, _ index: Int) {
        switch effect {
        case .answer(let request, let reply):
            answers[index, default: []].append(Answer(to: request, reply: reply))
        case .notify(let announcement): announcements[index, default: []].append(announcement)
        case .multicast(let message): messages[ClusterLog.kind(of: message), default: 0] += 1
        case .send(let message, let links):
            let kind = ClusterLog.kind(of: message)
            messages[kind, default: 0] += 1
            linkCopies[kind, default: 0] += links.count
            if case .entries(let entries) = message { entryCopies += entries.count * links.count }
        case .dial: dials += 1
        case .surveyNetwork: surveys += 1
        case .write, .gather, .close, .rotateKey, .journal, .identifyNetwork, .probePath,
            .prepareAnswer:
            return
        }
    }

    private static func kind(of message: Message) -> String {
        if case .heardBeacons = message { return "beacons" }
        return Mirror(reflecting: message).children.first?.label ?? "\(message)"
    }
}

/// The in-memory recording of one run.
private final class RunRecord: Sendable {
    private let written = Mutex<[RecordLine<TimedAction, KeyUse>]>([])

    var lines: [RecordLine<TimedAction, KeyUse>] { written.withLock { $0 } }

    func add(_ line: RecordLine<TimedAction, KeyUse>) { written.withLock { $0.append(line) } }
}
