import BylineClient
import Foundation

/// The fake newsroom's sample values and events.
extension FakeNewsroom {
    static func lock(
        _ article: String, _ holder: Holder, request: LockRequest = LockRequest(),
        line: [Waiter] = []
    ) -> Lock {
        Lock(
            article: article, desk: request.desk, title: request.title, state: .held,
            holder: request.agent.map { agent($0, of: holder) } ?? holder, term: 1, token: 4711,
            claim: "4711-\(holder.member)", since: noon, note: request.note, established: true,
            seenBy: SeenBy(count: 2, of: 3), activity: .active, lastActive: noon,
            lastRevision: holder.isSelf
                ? Revision(revision: "42", by: grace, at: noon) : nil, line: line)
    }

    static func agent(_ agent: String, of holder: Holder) -> Holder {
        Holder(
            member: holder.member, editor: holder.editor, device: holder.device,
            isSelf: holder.isSelf, agent: agent)
    }

    /// Ada lost an article to Grace.
    static func lost(_ article: String, _ reason: LossReason, _ notice: String) -> Event {
        Event(.lost, "you lost \(article): \(reason.rawValue)", of: article) {
            $0.by = grace
            $0.reason = reason
            $0.notice = notice
            $0.at = noon
        }
    }

    /// Grace answers Ada's request.
    static func answered(_ word: AnswerWord, _ notice: String) -> Event {
        Event(.answered, "Grace on host-2 says \(word.rawValue)", of: "mayor") {
            $0.by = grace
            $0.answer = word
            $0.notice = notice
            $0.at = noon
        }
    }

    static func pending(_ article: String) -> LockAnswer {
        let lock = Lock(
            article: article, state: .pending, holder: ada, term: 1, token: 4711,
            claim: "4711-aa", since: noon, established: false, seenBy: SeenBy(count: 1, of: 2),
            missing: MissingAcks(count: 1, members: [grace]))
        return LockAnswer(.pending, "it waits for 1 more ack", lock: lock)
    }

    static func presence(_ holder: Holder, editing: [String]) -> Presence {
        Presence(
            holder, state: .here, editing: editing, lastHeard: holder.isSelf ? nil : noon,
            activity: .active, lastActive: noon)
    }

    static let status = Status(
        newsroom: "0f", name: "Gazette", policy: "advisory",
        identity: Identity(member: "aa", editor: "Ada", device: "host-1"), peers: 1, members: 2,
        cutOff: false, discovery: "avahi", stateDigest: "c0ffee", lamport: 4711,
        version: "0.1.0", instance: "1", pid: 42, port: 7947,
        board: BoardStatus(url: "http://127.0.0.1:7948/"), counters: ["sentBytes": 1])

    /// Ada gave "mayor" to Grace, and took it over again.
    static let tenures = [
        PastTenure(
            article: "mayor", desk: "politics", holder: ada, claim: "5-aa", token: 5,
            since: Timestamp(milliseconds: noon.milliseconds - 3_600_000),
            learned: Timestamp(milliseconds: noon.milliseconds - 3_600_000),
            end: PastTenure.End(way: .given, by: grace, at: noon, learned: noon, revision: "42")),
        PastTenure(
            article: "mayor", desk: "politics", title: "The \"big\" one, again", holder: grace,
            claim: "7-bb", token: 7,
            since: noon, learned: Timestamp(milliseconds: noon.milliseconds + 90_000),
            end: PastTenure.End(
                way: .takenOver, by: ada,
                at: Timestamp(milliseconds: noon.milliseconds + 3_600_000),
                learned: Timestamp(milliseconds: noon.milliseconds + 3_600_001))),
        PastTenure(
            article: "mayor", desk: "politics", holder: ada, claim: "9-aa", token: 9,
            since: Timestamp(milliseconds: noon.milliseconds + 3_600_000),
            learned: Timestamp(milliseconds: noon.milliseconds + 3_600_001), end: nil),
    ]

    /// The action that subscribers receive when Ada emits `request`.
    static func action(_ request: ActionRequest, stamp: UInt64) -> EmittedAction {
        let emission = Emission(
            id: "\(stamp)-aa", stamp: stamp, by: ada, at: noon, window: false)
        let json = (try? APICoding.encode(request.content)) ?? Data()
        return EmittedAction(request.type, emission, saying: json)
    }

    static func opened(_ session: String) -> Event {
        Event(.session, "the session is open") {
            $0.session = session
            $0.articles = ["mayor"]
        }
    }

    static func snapshot(_ presence: [Presence], _ locks: [Lock]) -> Event {
        Event(.snapshot, "held: " + locks.map(\.article).joined(separator: ", ")) {
            $0.presence = presence
            $0.locks = locks
        }
    }
}
